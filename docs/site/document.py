"""Reads Markdown as GitHub does."""
import re
from collections.abc import Iterator

from markdown_it import MarkdownIt

parser = MarkdownIt("commonmark", {"html": True}).enable(["table", "strikethrough"])


def _inner_text(inline):
    return "".join(" " if child.type.endswith("break") else child.content for child in inline.children
                   if child.type in ("text", "code_inline", "softbreak", "hardbreak"))


class Document:
    """A parsed file. `tokens` are those of markdown-it, and each heading has the id that GitHub gives it."""

    def __init__(self, text):
        self.tokens = parser.parse(text)
        self.headings = []  # (level, id, text)
        counts = {}
        for opening, inline in zip(self.tokens, self.tokens[1:]):
            if opening.type != "heading_open":
                continue
            text = _inner_text(inline)
            anchor = re.sub(r"[^\w\- ]", "", text.lower()).replace(" ", "-")
            count = counts[anchor] = counts.get(anchor, -1) + 1
            if count > 0:
                anchor += f"-{count}"
            opening.attrSet("id", anchor)
            self.headings.append((int(opening.tag[1]), anchor, text))

    @property
    def title(self):
        return self.headings[0][2]

    @property
    def anchors(self):
        return {anchor for _, anchor, _ in self.headings}

    def section_texts(self) -> Iterator[str]:
        """Yields the text and code below each of `headings`, up to the next one, as one line."""
        starts = [i for i, token in enumerate(self.tokens) if token.type == "heading_open"]
        for start, end in zip(starts, [*starts[1:], None]):
            blocks = [_inner_text(token) if token.type == "inline" else token.content
                      for token in self.tokens[start + 2:end] if token.type in ("inline", "fence", "code_block")]
            yield " ".join(" ".join(blocks).split())

    def links(self):
        """Yields each link and image as (token, name of the attribute with its address)."""
        for token in self.tokens:
            for child in token.children or []:
                if child.type == "link_open":
                    yield child, "href"
                elif child.type == "image":
                    yield child, "src"
