import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { HtmlTagDescriptor, Plugin, Rolldown } from 'vite';

/** Without a preload, a font is requested only at the first layout, and the page is laid out again when it arrives. */
const FIRST_FONTS = /^assets\/[\w-]+-latin-(wght-normal|400-italic)-.*\.woff2$/;
/** Has the arrow that is shown above a decoded value. */
const ARROW_FONT = /^assets\/instrument-sans-extra-.*\.woff2$/;

/** The server unwraps such a template for the address of Tree, and removes it for other pages. */
const TREE_ONLY = { tag: 'template', attrs: { 'data-tree': true } };

/** Adds a hash to the name of a script from `public/`, so that browsers may cache it. */
function hashedName(name: string): string {
  const source = readFileSync(new URL(`../public/${name}`, import.meta.url));
  return `${name}?v=${createHash('sha256').update(source).digest('hex').slice(0, 8)}`;
}

const link = (name: string, attrs: Record<string, string>): HtmlTagDescriptor => ({
  tag: 'link',
  attrs: { ...attrs, crossorigin: true, href: `./${name}` },
  injectTo: 'head',
});

const fontLinks = (bundle: Rolldown.OutputBundle, names: RegExp): HtmlTagDescriptor[] =>
  Object.keys(bundle)
    .filter((name) => names.test(name))
    .map((name) => link(name, { rel: 'preload', as: 'font' }));

/** Lists the files of Tree, so that the browser loads and compiles them beside the entry, instead of after it has run. */
function treeFiles(bundle: Rolldown.OutputBundle): HtmlTagDescriptor {
  const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
  const needed = new Set(
    chunks.filter(({ moduleIds }) => moduleIds.some((id) => id.endsWith('/tree-page.tsx'))),
  );
  for (const { imports } of needed)
    for (const chunk of chunks) if (!chunk.isEntry && imports.includes(chunk.fileName)) needed.add(chunk);
  const children = [...needed].flatMap(({ fileName, viteMetadata }) => [
    link(fileName, { rel: 'modulepreload' }),
    ...[...(viteMetadata?.importedCss ?? [])].map((name) => link(name, { rel: 'preload', as: 'style' })),
  ]);
  return { ...TREE_ONLY, children: [...children, ...fontLinks(bundle, ARROW_FONT)], injectTo: 'head' };
}

/** Has index.html request the fonts, and the files and the first data of Tree. */
export const firstRequests = (): Plugin => ({
  name: 'first-requests',
  apply: 'build',
  transformIndexHtml: (html, { bundle = {} }) => ({
    html: html.replace(/(?<=<script src="\.\/)[\w-]+\.js/g, hashedName),
    tags: [
      {
        ...TREE_ONLY,
        children: [{ tag: 'script', attrs: { src: `./${hashedName('early-reads.js')}` } }],
        // A script after a style sheet would wait for it.
        injectTo: 'head-prepend',
      },
      treeFiles(bundle),
      ...fontLinks(bundle, FIRST_FONTS),
    ],
  }),
});
