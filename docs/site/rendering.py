"""Writes documents as HTML."""
import html
from collections.abc import Sequence

import pygments
import pygments.formatters
import pygments.lexers
from markdown_it.renderer import RendererHTML
from markdown_it.token import Token

from document import parser


class _Renderer(RendererHTML):
    # Blocks that may be wider than a phone can be scrolled, also with the keyboard.
    def table_open(self, tokens, index, options, env):
        return '<div class="scroll" tabindex="0"><table>\n'

    def table_close(self, tokens, index, options, env):
        return "</table></div>\n"

    # An empty heading would confuse screen readers.
    def th_open(self, tokens, index, options, env):
        if not tokens[index + 1].content:
            tokens[index].tag = tokens[index + 2].tag = "td"
        return self.renderToken(tokens, index, options, env)

    def code_block(self, tokens, index, options, env):
        return f'<pre tabindex="0"><code>{html.escape(tokens[index].content)}</code></pre>\n'

    def fence(self, tokens, index, options, env):
        language = tokens[index].info or "text"
        # Pygments does not know the languages of these chains, which look like Rust.
        lexer = pygments.lexers.get_lexer_by_name("rust" if language in ("aiken", "move", "tolk") else language)
        code = pygments.highlight(tokens[index].content, lexer, pygments.formatters.HtmlFormatter(nowrap=True))
        return f'<pre tabindex="0"><code>{code}</code></pre>\n'

    def heading_close(self, tokens, index, options, env):
        anchor = html.escape(tokens[index - 2].attrGet("id"))
        link = f' <a class="anchor" href="#{anchor}" aria-label="Link to this section">#</a>'
        return f"{'' if tokens[index].tag == 'h1' else link}</{tokens[index].tag}>\n"

    # A link to a file that the site does not have becomes text, with the file's path.
    def link_open(self, tokens: Sequence[Token], index: int, options: dict, env: dict) -> str:
        env["link"] = tokens[index]
        return self.renderToken(tokens, index, options, env) if tokens[index].attrGet("href") else ""

    def link_close(self, tokens: Sequence[Token], index: int, options: dict, env: dict) -> str:
        if env["link"].attrGet("href"):
            return "</a>"
        path = env["link"].meta["path"]
        return f" (<code>{html.escape(path)}</code>)" if path and path != tokens[index - 1].content else ""

    # Comments stand for a part that only the site has, or are for the tests of the documentation. GitHub does not show them.
    def html_block(self, tokens, index, options, env):
        if not tokens[index].content.startswith("<!--"):
            raise ValueError(f"expected Markdown, got HTML: {tokens[index].content.strip()}")
        return env["parts"].get(tokens[index].content.strip(), "")

    def html_inline(self, tokens, index, options, env):
        raise ValueError(f"expected Markdown, got HTML: {tokens[index].content}")


def render(document, parts):
    """`parts` has the HTML for some comments."""
    return _Renderer().render(document.tokens, parser.options, {"parts": parts})
