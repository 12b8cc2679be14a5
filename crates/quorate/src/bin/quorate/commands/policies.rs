//! `quorate policies`: lists the policies.

use std::io::Write;

use anyhow::Result;
use quorate::report;

use crate::args::Color;
use crate::terminal::{print, view};

pub(crate) fn run() -> Result<u8> {
    print(|out| out.write_all(report::policies(view(Color::Auto, false)).as_bytes()))
}
