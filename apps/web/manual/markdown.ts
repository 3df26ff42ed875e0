import markdownIt, { type Token } from 'markdown-it';

/** Returns the address of a link's target; null if the target is not served, which leaves the link's text. */
export type Resolve = (target: string) => string | null;

/** A heading, and the plain text up to the next one. */
export interface Section {
  readonly level: number;
  readonly heading: string;
  readonly anchor: string;
  text: string;
}

export interface Rendered {
  readonly html: string;
  readonly sections: readonly Section[];
}

const parser = markdownIt();

export const escaped = parser.utils.escapeHtml;

/** Returns the anchor that GitHub gives a heading, so that the manual's links work in both places. */
function anchorOf(heading: string, earlier: readonly Section[]): string {
  const slug = heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-');
  const repeats = earlier.filter((each) => each.heading === heading).length;
  return repeats === 0 ? slug : `${slug}-${repeats}`;
}

const textOf = ({ type, children, content }: Token): string =>
  type === 'softbreak' ? ' ' : (children?.map(textOf).join('') ?? content);

function resolveLink(token: Token, resolve: Resolve): void {
  const name = token.type === 'image' ? 'src' : 'href';
  const target = token.attrGet(name);
  if (target === null) return;
  const address = resolve(String(target));
  if (address === null) token.attrs = token.attrs?.filter(([key]) => key !== name) ?? null;
  else token.attrSet(name, address);
}

export function render(markdown: string, resolve: Resolve): Rendered {
  const tokens = parser.parse(markdown, {});
  const sections: Section[] = [];
  for (const [index, token] of tokens.entries()) {
    for (const child of token.children ?? []) resolveLink(child, resolve);
    // The Content-Security-Policy forbids the inline style that aligns a cell.
    if (token.attrGet('style') === 'text-align:right') token.attrs = [['class', 'right']];
    // Wide tables and code scroll, which needs the focus.
    if (token.type === 'table_open' || token.type === 'fence') token.attrSet('tabindex', '0');
    const [opening, section, text] = [tokens[index - 1], sections.at(-1), textOf(token)];
    if (opening?.type === 'heading_open') {
      const anchor = anchorOf(text, sections);
      opening.attrSet('id', anchor);
      sections.push({ level: Number(opening.tag.slice(1)), heading: text, anchor, text: '' });
    } else if (section !== undefined && text !== '') section.text += `${text} `;
  }
  return { html: parser.renderer.render(tokens, parser.options, {}), sections };
}
