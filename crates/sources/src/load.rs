//! Reads all inputs: files first, then the releases that they declare, then the other charts.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicUsize, Ordering};

use rayon::prelude::*;

use crate::helm::charts::ChartName;
use crate::kustomize::build::{self, RenderOptions};
use crate::model::input::{Content, Input, Renderer};
use crate::model::loaded::Loaded;
use crate::model::reason::{Cause, Reason};
use crate::read::file;
use crate::releases::expand::Expansion;
use crate::releases::fleet;
use crate::releases::installation::Installation;

/// Reads inputs into objects.
#[derive(Debug)]
pub struct Loader<'a> {
    /// `None` if no kustomization, chart or release is rendered.
    pub render: Option<&'a RenderOptions>,
    /// Whether the objects of files keep their values as JSON. This saves memory if the caller
    /// needs only a few values at a time.
    pub is_compact: bool,
    /// Counts the inputs that are read, and then the releases and charts that are rendered.
    pub done: &'a AtomicUsize,
}

impl Loader<'_> {
    /// Returns the content of each input, with the objects that its releases deploy.
    pub fn load(&self, inputs: &[Input]) -> Vec<Loaded> {
        self.load_with_installations(inputs).0
    }

    /// Returns the same as [`Self::load`], and the charts that were rendered for it.
    pub fn load_with_installations(&self, inputs: &[Input]) -> (Vec<Loaded>, Vec<Installation>) {
        let mut loaded = self.load_each(inputs);
        let installations = match self.render {
            Some(options) => {
                Expansion::deploy_all(inputs, options, &mut loaded, self.done).installations
            }
            None => Vec::new(),
        };
        (loaded, installations)
    }

    /// Returns the charts that the inputs name, and that are not in the folder of packed charts.
    pub fn missing_charts(&self, inputs: &[Input]) -> BTreeSet<ChartName> {
        let Some(options) = self.render else {
            return BTreeSet::new();
        };

        let mut missing =
            Expansion::deploy_all(inputs, options, &mut self.load_each(inputs), self.done).missing;
        for input in inputs {
            if let Content::Folder(Renderer::Kustomize, folder) = &input.content {
                missing.extend(build::wanted(folder, &options.charts));
            }
        }
        missing
    }

    fn load_each(&self, inputs: &[Input]) -> Vec<Loaded> {
        let load = |(position, input)| {
            let target = fleet::load::load(inputs, position, self.render);
            let loaded = target.unwrap_or_else(|| self.load_one(position, input));
            self.done.fetch_add(1, Ordering::Relaxed);
            loaded
        };
        // Large kustomizations lie side by side, and one thread would take them all.
        let each = inputs.par_iter().with_max_len(1).enumerate().map(load);
        let mut loaded: Vec<Loaded> = each.collect();

        fleet::load::apply_git_repos(inputs, &mut loaded, self.render);
        loaded
    }

    fn load_one(&self, position: usize, input: &Input) -> Loaded {
        match (&input.content, self.render) {
            (Content::Folder(Renderer::Kustomize, folder), Some(options)) => {
                build::load(position, input, folder, None, options)
            }
            // It is not known yet whether a release gives the chart other values.
            (Content::Folder(Renderer::Helm, _), Some(_)) => Loaded::default(),
            (Content::Folder(renderer, folder), None) => {
                let program = match renderer {
                    Renderer::Kustomize => "kustomize build",
                    Renderer::Helm => "helm template",
                };
                let command = format!("{program} {}", folder.display());
                let reason =
                    Reason::new(Cause::NotRendered, "--no-render is set").with_command(&command);
                Loaded::not_rendered(position, input, &reason)
            }
            (Content::Skipped(kind, reason), _) => {
                Loaded::only_note(position, input, *kind, reason)
            }
            _ => file::load(position, input, self.is_compact),
        }
    }
}
