import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { Plugin } from 'vite';

/** Without a preload, a font is requested only at the first layout, and the page is laid out again when it arrives. */
const FIRST_FONTS = /^assets\/[\w-]+-latin-(wght-normal|400-italic)-.*\.woff2$/;

/** Has index.html request the fonts, and adds a hash to its scripts from `public/`, so that browsers may cache them. */
export const firstRequests = (): Plugin => ({
  name: 'first-requests',
  apply: 'build',
  transformIndexHtml: (html, { bundle = {} }) => ({
    html: html.replace(/(?<=<script src="\.\/)[\w-]+\.js/g, (name) => {
      const source = readFileSync(new URL(`../public/${name}`, import.meta.url));
      return `${name}?v=${createHash('sha256').update(source).digest('hex').slice(0, 8)}`;
    }),
    tags: Object.keys(bundle)
      .filter((name) => FIRST_FONTS.test(name))
      .map((name) => ({
        tag: 'link',
        attrs: { rel: 'preload', as: 'font', crossorigin: true, href: `./${name}` },
        injectTo: 'head',
      })),
  }),
});
