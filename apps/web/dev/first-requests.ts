import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { HtmlTagDescriptor, Plugin, Rolldown } from 'vite';

/** Without a preload, a font is requested only at the first layout, and the page is laid out again when it arrives. */
const FIRST_FONTS = /^assets\/[\w-]+-latin-(wght-normal|400-italic)-.*\.woff2$/;

/**
 * Lists the files of the page Tree in a template, which the server unwraps for that page's address. The browser then
 * loads and compiles them beside the entry, instead of after it has run.
 */
function treeFiles(bundle: Rolldown.OutputBundle): HtmlTagDescriptor {
  const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
  const needed = new Set(
    chunks.filter(({ moduleIds }) => moduleIds.some((id) => id.endsWith('/tree-page.tsx'))),
  );
  for (const { imports } of needed)
    for (const chunk of chunks) if (!chunk.isEntry && imports.includes(chunk.fileName)) needed.add(chunk);
  const link = (name: string, attrs: Record<string, string>): HtmlTagDescriptor => ({
    tag: 'link',
    attrs: { ...attrs, crossorigin: true, href: `./${name}` },
  });
  const children = [...needed].flatMap(({ fileName, viteMetadata }) => [
    link(fileName, { rel: 'modulepreload' }),
    ...[...(viteMetadata?.importedCss ?? [])].map((name) => link(name, { rel: 'preload', as: 'style' })),
  ]);
  return { tag: 'template', attrs: { id: 'tree-files' }, children, injectTo: 'head' };
}

/** Has index.html request the fonts, and adds a hash to its scripts from `public/`, so that browsers may cache them. */
export const firstRequests = (): Plugin => ({
  name: 'first-requests',
  apply: 'build',
  transformIndexHtml: (html, { bundle = {} }) => ({
    html: html.replace(/(?<=<script src="\.\/)[\w-]+\.js/g, (name) => {
      const source = readFileSync(new URL(`../public/${name}`, import.meta.url));
      return `${name}?v=${createHash('sha256').update(source).digest('hex').slice(0, 8)}`;
    }),
    tags: [
      treeFiles(bundle),
      ...Object.keys(bundle)
        .filter((name) => FIRST_FONTS.test(name))
        .map(
          (name): HtmlTagDescriptor => ({
            tag: 'link',
            attrs: { rel: 'preload', as: 'font', crossorigin: true, href: `./${name}` },
            injectTo: 'head',
          }),
        ),
    ],
  }),
});
