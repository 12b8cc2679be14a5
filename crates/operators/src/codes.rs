//! The codes of the findings that are different for what an operator creates.

pub use anti_affinity::codes::*;
pub use disruption_budget::codes::*;
pub use odd_replicas::codes::*;
pub use persistent_data::codes::*;
pub use policy::finding::{EXEMPTED, MALFORMED};
pub use probes::codes::*;
pub use resource_limits::codes::*;
