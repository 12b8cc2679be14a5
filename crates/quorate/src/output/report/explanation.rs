//! The page of a finding, and the lists of findings and policies, for a terminal.

use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

use crate::explain::{ANY, Explanation};
use crate::output::report::screen::{BOLD, CYAN, Screen, View, padded};

impl Explanation {
    /// Returns the explanation for a pipe or a file.
    pub fn plain(&self) -> String {
        self.show(View::new(false, false))
    }

    /// Returns the explanation for a terminal.
    pub fn show(&self, view: View) -> String {
        let name = match self.policy {
            ANY => self.code.to_owned(),
            policy => format!("{policy}/{}", self.code),
        };
        let mut page = format!("# {name}\n\n{}\n", self.text);
        for (heading, text) in &self.more {
            page.extend(["\n## ", heading, "\n\n", text, "\n"]);
        }
        page.extend([
            "\n## Accept this finding for one object\n\nAdd this to `quorate.yaml`:\n\n```\nsuppress:\n- finding: ",
            &name,
            "\n  kind: KIND\n  name: NAME\n  reason: why you accept it\n```\n\nWith an example: ",
            &self.page,
        ]);
        render(&page, view)
    }

    /// Returns a list of findings for a terminal, each with its first sentence.
    pub fn list(findings: &[Self], view: View) -> String {
        let mut page = String::new();
        for Self {
            policy, code, text, ..
        } in findings
        {
            let first = text.lines().next().unwrap_or_default();
            page.extend(["- **", policy, "/", code, ":** ", first, "\n"]);
        }
        render(
            &(page + "\nFor the page of a finding, run `quorate explain CODE`."),
            view,
        )
    }
}

/// Returns the list of the policies, each with what it ensures.
pub fn policies(view: View) -> String {
    let names = builtin::POLICIES.iter().map(|policy| policy.name.len());
    let indent = names.max().unwrap_or_default() + 2;
    let mut screen = Screen::new(view);
    for policy in builtin::POLICIES {
        let line = padded(policy.name, indent) + policy.explanations.about;
        screen.wrap(0, indent, &line);
    }
    screen.into_text()
}

/// Returns Markdown as wrapped text. A link to another page of the manual is followed by its address.
fn render(markdown: &str, view: View) -> String {
    let mut screen = Screen::new(view);
    let (mut text, mut address) = (String::new(), String::new());
    let (mut indent, mut is_bold, mut has_bullet) = (0, false, false);
    // A row of a table becomes an item of a list, in which each cell follows the heading of its column.
    let (mut heads, mut cells): (Vec<String>, Vec<String>) = Default::default();

    for event in Parser::new_ext(markdown, Options::ENABLE_TABLES) {
        if let Event::End(TagEnd::Paragraph | TagEnd::Item | TagEnd::Heading(_))
        | Event::Start(Tag::CodeBlock(_) | Tag::List(_) | Tag::Table(_)) = event
            && !text.is_empty()
        {
            let bullet = if std::mem::take(&mut has_bullet) {
                "- "
            } else {
                ""
            };
            screen.wrap(indent - bullet.len(), indent, &format!("{bullet}{text}"));
            text.clear();
        }
        let ends_block = matches!(
            event,
            Event::End(
                TagEnd::Paragraph
                    | TagEnd::Heading(_)
                    | TagEnd::List(_)
                    | TagEnd::CodeBlock
                    | TagEnd::Table
            )
        );
        match event {
            Event::Text(words) if is_bold => text += &screen.paint(BOLD, &words),
            Event::Text(words) | Event::InlineHtml(words) => text += &words,
            Event::Code(code) => text += &screen.paint(CYAN, &format!("`{code}`")),
            Event::SoftBreak | Event::HardBreak => text.push(' '),
            Event::Start(Tag::Strong | Tag::Heading { .. }) => is_bold = true,
            Event::End(TagEnd::Strong | TagEnd::Heading(_)) => is_bold = false,
            Event::Start(Tag::Item) => (indent, has_bullet) = (indent + 2, true),
            Event::End(TagEnd::Item) => indent -= 2,
            Event::Start(Tag::Link { dest_url, .. }) => {
                let root = env!("CARGO_PKG_REPOSITORY");
                let page = dest_url.strip_prefix("../../");
                address = page
                    .map(|page| format!(" ({root}/blob/main/{page})"))
                    .unwrap_or_default();
            }
            Event::End(TagEnd::Link) => text += &address,
            Event::End(TagEnd::CodeBlock) => screen.code(indent + 4, &std::mem::take(&mut text)),
            Event::End(TagEnd::TableCell) => cells.push(std::mem::take(&mut text)),
            Event::End(TagEnd::TableHead) => heads = std::mem::take(&mut cells),
            Event::End(TagEnd::TableRow) => {
                let row = heads
                    .iter()
                    .zip(cells.drain(..))
                    .map(|(head, cell)| format!("{head}: {cell}"));
                screen.wrap(
                    indent,
                    indent + 2,
                    &format!("- {}", row.collect::<Vec<_>>().join("; ")),
                );
            }
            _ => {}
        }
        if indent == 0 && ends_block {
            screen.gap();
        }
    }
    screen.into_text().trim_end().to_owned() + "\n"
}
