//! `site`: builds the documentation as a site with search, with mdBook.
//!
//! The site has the pages that the README leads to. They keep their paths, so `docs/ci.md` becomes `docs/ci.html`. Links
//! to other files lead to the repository.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, bail, ensure};
use fs_err as fs;
use walkdir::WalkDir;

use crate::files::{self, copy, write};
use crate::{process, workspace};

const README: &str = "README.md";
/// The heading of the README's table of pages.
const INDEX: &str = "\n## Documentation\n";
/// The files that the pages show or offer. They are copied.
const FILES: [&str; 4] = [
    "docs/report.svg",
    "docs/report.schema.json",
    "docs/quorate.schema.json",
    "LICENSE",
];
/// The address of the files in the repository.
const REPOSITORY: &str = concat!(env!("CARGO_PKG_REPOSITORY"), "/blob/main/");

/// Without the usual steps of mdBook, `README.md` keeps its name, and `{{` in an example is text.
const CONFIGURATION: &str = concat!(
    "[book]\ntitle = \"Quorate\"\n\n[build]\nuse-default-preprocessors = false\n\n[output.html]\ngit-repository-url = \"",
    env!("CARGO_PKG_REPOSITORY"),
    "\"\nno-section-label = true\nfold = { enable = true }\nprint = { enable = false }\n\n[output.html.redirect]\n"
);

/// The page for the checker in the browser, if `make page` has built it.
const BROWSER: (&str, &str) = (
    "browser.md",
    "# Run Quorate in the browser\n\n[Open the page](browser/index.html), and paste your manifests.\nThey stay in your browser.\n",
);

/// Builds the documentation as a site with search, in target/site, and checks its links. The variable MDBOOK can name the
/// program.
#[derive(clap::Args)]
pub(crate) struct Args {}

pub(crate) fn run(_: &Args) -> Result<()> {
    let workspace = workspace::find()?;
    let Some(mdbook) = process::find("MDBOOK", "mdbook")? else {
        bail!(
            "mdbook is not on PATH, nor named by MDBOOK; install it: cargo install --locked mdbook"
        );
    };
    let (book, site) = (workspace.target.join("book"), workspace.target.join("site"));
    files::empty(&book)?;
    files::empty(&site)?;

    let mut pages = pages(&workspace.root)?;
    let browser = workspace.target.join("page/index.html");
    if browser.is_file() {
        pages.insert(BROWSER.0.to_owned(), BROWSER.1.to_owned());
        copy(&browser, &book.join("src/browser/index.html"))?;
    } else {
        println!(
            "the site will not have the page that runs Quorate in the browser: make page builds it"
        );
    }
    let configuration = CONFIGURATION.to_owned() + &redirects(&workspace.root, &pages)?;
    write(&book.join("book.toml"), configuration)?;
    write(&book.join("src/SUMMARY.md"), summary(&pages)?)?;
    for (name, text) in &pages {
        write(&book.join("src").join(name), with_links(name, text, &pages))?;
    }
    for file in FILES {
        copy(&workspace.root.join(file), &book.join("src").join(file))?;
    }

    let mut command = Command::new(mdbook);
    command.args(["build", "--dest-dir"]).arg(&site).arg(&book);
    process::run(&mut command, "mdbook built no site")?;
    let dead = dead_links(&site)?;
    ensure!(
        dead.is_empty(),
        "these links of the site lead nowhere:\n  {}",
        dead.join("\n  ")
    );
    println!(
        "{} pages, and all links work: open {}",
        pages.len(),
        site.join("index.html").display()
    );
    Ok(())
}

/// Returns the paths that the relative links in a text of a page lead to.
fn linked(page: &str, text: &str) -> impl Iterator<Item = String> {
    let links = text.split("](").skip(1);
    links.filter_map(move |rest| path(page, rest.split([')', '#']).next()?))
}

/// Returns the README, and all pages that links lead to from there, by their paths.
fn pages(root: &Path) -> Result<BTreeMap<String, String>> {
    let (mut pages, mut unread) = (BTreeMap::new(), vec![README.to_owned()]);
    while let Some(name) = unread.pop() {
        if pages.contains_key(&name) {
            continue;
        }
        let text = fs::read_to_string(root.join(&name))?;
        let is_page = |target: &String| Path::new(target).extension() == Some("md".as_ref());
        unread.extend(linked(&name, &text).filter(is_page));
        pages.insert(name, text);
    }
    Ok(pages)
}

/// Returns a line for each page of `docs` that no page leads to. Such a page only points to another one, for readers with an old
/// address.
fn redirects(root: &Path, pages: &BTreeMap<String, String>) -> Result<String> {
    let mut lines = String::new();
    for entry in WalkDir::new(root.join("docs")).sort_by_file_name() {
        let file = entry?.into_path();
        let name = files::utf8(file.strip_prefix(root)?)?;
        let page = name.strip_suffix(".md");
        let Some(page) = page.filter(|_| !pages.contains_key(name)) else {
            continue;
        };
        let text = fs::read_to_string(&file)?;
        let links: Vec<_> = text
            .split("](")
            .skip(1)
            .filter_map(|rest| rest.split(')').next()?.split_once(".md"))
            .collect();
        let [(target, anchor)] = links.as_slice() else {
            bail!("no page leads to {name}")
        };
        writeln!(lines, "\"/{page}.html\" = \"{target}.html{anchor}\"")?;
    }
    Ok(lines)
}

/// Returns the path that a relative link leads to, from the root of the repository.
fn path(page: &str, link: &str) -> Option<String> {
    if link.is_empty() || link.contains(':') {
        return None;
    }
    let mut path: Vec<&str> = page.split('/').collect();
    path.pop();
    for part in link.split('/') {
        match part {
            ".." => drop(path.pop()),
            "." | "" => {}
            part => path.push(part),
        }
    }
    Some(path.join("/"))
}

/// Returns the text of a page. Links to files that the site does not have lead to the repository.
fn with_links(name: &str, text: &str, pages: &BTreeMap<String, String>) -> String {
    let mut parts = text.split("](");
    let mut shown = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        shown.push_str("](");
        let (link, rest) = part.split_at(part.find([')', '#']).unwrap_or_default());
        match path(name, link)
            .filter(|path| !pages.contains_key(path) && !FILES.contains(&path.as_str()))
        {
            Some(path) => shown.extend([REPOSITORY, &path, rest]),
            None => shown.push_str(part),
        }
    }
    shown
}

/// Returns the table of contents: the table of the README, and then the other pages.
fn summary(pages: &BTreeMap<String, String>) -> Result<String> {
    let mut summary = format!("# Summary\n\n[Quorate]({README})\n\n");
    let mut listed = BTreeSet::from([README]);
    if pages.contains_key(BROWSER.0) {
        add(BROWSER.0, 0, pages, &mut listed, &mut summary)?;
    }
    let (_, index) = pages
        .get(README)
        .and_then(|text| text.split_once(INDEX))
        .with_context(|| format!("{README} has no section {}", INDEX.trim()))?;
    for line in index.lines() {
        if let Some((heading, _)) = line
            .strip_prefix("| **")
            .and_then(|row| row.split_once("**"))
        {
            write!(summary, "\n# {heading}\n\n")?;
        }
        for page in linked(README, line) {
            add(&page, 0, pages, &mut listed, &mut summary)?;
        }
    }
    write!(summary, "\n# More\n\n")?;
    for page in pages.keys() {
        add(page, 0, pages, &mut listed, &mut summary)?;
    }
    Ok(summary)
}

/// Adds a page, if it is not listed yet. Below a `README.md`, its folder follows.
fn add<'a>(
    name: &str,
    depth: usize,
    pages: &'a BTreeMap<String, String>,
    listed: &mut BTreeSet<&'a str>,
    summary: &mut String,
) -> Result<()> {
    let Some((name, text)) = pages.get_key_value(name) else {
        return Ok(());
    };
    if !listed.insert(name) {
        return Ok(());
    }
    let heading = text
        .lines()
        .find_map(|line| line.strip_prefix("# "))
        .with_context(|| format!("{name} has no heading"))?;
    writeln!(summary, "{:1$}- [{heading}]({name})", "", depth * 2)?;
    if let Some(folder) = name.strip_suffix(README) {
        let below = pages.keys().filter(|page| page.starts_with(folder));
        // First the overviews of the folders below, which then list their own pages.
        let (overviews, others): (Vec<_>, Vec<_>) = below.partition(|page| page.ends_with(README));
        for page in overviews.into_iter().chain(others) {
            add(page, depth + 1, pages, listed, summary)?;
        }
    }
    Ok(())
}

/// Returns the links of the site that lead to no page, or to no place on a page.
fn dead_links(site: &Path) -> Result<Vec<String>> {
    let mut texts: BTreeMap<PathBuf, String> = BTreeMap::new();
    for entry in WalkDir::new(site) {
        let path = entry?.into_path();
        if path.extension().is_some_and(|end| end == "html") {
            texts.insert(path.clone(), fs::read_to_string(&path)?);
        }
    }
    ensure!(texts.len() > 50, "the site has only {} pages", texts.len());
    let mut dead = BTreeSet::new();
    for (page, text) in &texts {
        let name = page.strip_prefix(site)?.display().to_string();
        let links = text.split("href=\"").skip(1);
        for link in links.filter_map(|rest| rest.split('"').next()) {
            let (file, anchor) = link.split_once('#').unwrap_or((link, ""));
            let target = match path(&name, file) {
                Some(file) => site.join(file),
                None if file.is_empty() => page.clone(),
                None => continue,
            };
            let has_anchor = || {
                texts
                    .get(&target)
                    .is_some_and(|text| text.contains(&format!("id=\"{anchor}\"")))
            };
            if !target.exists() || !anchor.is_empty() && !has_anchor() {
                dead.insert(format!("{name}: {link}"));
            }
        }
    }
    Ok(dead.into_iter().collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn links_lead_to_the_site_or_to_the_repository() {
        let pages = BTreeMap::from([
            ("docs/a.md".to_owned(), String::new()),
            ("b/README.md".to_owned(), String::new()),
        ]);
        let text = "[b](../b/README.md#c) [d](#d) [e](https://e) [f](../f/g.yaml#h) [i](report.svg) [a](a.md)";
        let shown = with_links("docs/a.md", text, &pages);
        assert_eq!(shown, text.replace("../f/", &format!("{REPOSITORY}f/")));
    }

    #[test]
    fn the_contents_follow_the_index() {
        let page = |name: &str, text: &str| (name.to_owned(), text.to_owned());
        let pages = BTreeMap::from([
            page(
                README,
                "# Quorate\n[Last](LAST.md)\n## Documentation\n| **Guides** | |\n| [B](docs/b.md#c), [All](docs/all/README.md) | [B](docs/b.md) |\n",
            ),
            page("docs/b.md", "# Use B"),
            page("docs/all/README.md", "# All"),
            page("docs/all/x.md", "# X"),
            page("LAST.md", "# Last"),
        ]);
        let contents = "\n# Guides\n\n- [Use B](docs/b.md)\n- [All](docs/all/README.md)\n  - [X](docs/all/x.md)\n\n# More\n\n- [Last](LAST.md)\n";
        assert!(
            summary(&pages).unwrap().ends_with(contents),
            "{}",
            summary(&pages).unwrap()
        );
    }
}
