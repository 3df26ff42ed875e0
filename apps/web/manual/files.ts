import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { extname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Plugin, ViteDevServer } from 'vite';
import { contentsOf } from './contents.ts';
import { documentOf, layOut } from './layout.ts';
import { addressOf, type Page, readPages } from './pages.ts';
import { SECTIONS } from './sections.ts';

const DOCS = fileURLToPath(new URL('../../../docs', import.meta.url));

const FONTS = ['instrument-sans', 'spline-sans-mono'];
/** Browsers recognise the other files, such as fonts and screenshots, by their content. */
const CONTENT_TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.css': 'text/css',
  '.js': 'text/javascript',
  '.svg': 'image/svg+xml',
};

const read = (module: string): Buffer => readFileSync(createRequire(import.meta.url).resolve(module));

/** Returns the sections that manual.js searches, as JSON. */
function searchIndex(pages: readonly Page[]): string {
  return JSON.stringify(
    pages.flatMap(({ address, title, sections }) =>
      sections.map(({ level, heading, anchor, text }) => ({
        address: `${address}#${anchor}`,
        title: level === 1 ? title : `${title} › ${heading}`,
        text,
      })),
    ),
  );
}

/** Returns the files of the manual as the server offers them, by name. */
export function manualFiles(): Map<string, string | Buffer> {
  const files = new Map<string, string | Buffer>();
  files.set('manual.css', `${read('../src/shared/styles/tokens.css')}${read('./manual.css')}`);
  files.set('manual.js', read('./manual.js'));
  for (const font of FONTS)
    files.set(`${font}.woff2`, read(`@fontsource-variable/${font}/files/${font}-latin-wght-normal.woff2`));
  for (const name of readdirSync(join(DOCS, 'images')))
    files.set(`images/${name}`, readFileSync(join(DOCS, 'images', name)));
  const pages = readPages(DOCS);
  for (const page of pages) {
    if (files.has(page.address)) throw new Error(`Two pages in docs/ have the address ${page.address}`);
    files.set(page.address, layOut(page, pages));
  }
  for (const language of ['en', 'zh'] as const) {
    files.set(
      `search.${language}.json`,
      searchIndex(contentsOf(pages, language).flatMap((each) => each.pages)),
    );
    // A redirect for each topic keeps the table of sections out of the first screen's bundle.
    for (const [topic, section] of Object.entries(SECTIONS)) {
      const address = encodeURI(addressOf(section[language] ?? section.en) ?? '');
      const redirect = `<meta http-equiv="refresh" content="0; url=${address}">`;
      files.set(`to-${topic}.${language}.html`, documentOf(language, topic, redirect));
    }
  }
  return files;
}

/** Serves the manual below `folder` during development, and renders it again after a change in `docs/`. */
function serveManual({ watcher, middlewares }: ViteDevServer, folder: string): void {
  let files: Map<string, string | Buffer> | null = null;
  watcher.add(DOCS).on('all', (_event, path) => {
    if (path.startsWith(DOCS)) files = null;
  });
  middlewares.use(`/${folder}`, ({ url = '/' }, response) => {
    files ??= manualFiles();
    const name = decodeURIComponent(url.slice(1).replace(/\?.*/, ''));
    const type = CONTENT_TYPES[extname(name)];
    if (type !== undefined) response.setHeader('content-type', type);
    response.writeHead(files.has(name) ? 200 : 404).end(files.get(name));
  });
}

/** Builds the manual into the page's assets, so that links to it work without internet. */
export function manual(): Plugin {
  const files = manualFiles();
  const hash = createHash('sha256');
  for (const [name, source] of files) hash.update(name).update(source);
  // Browsers cache assets for good, so the folder's name changes with its content.
  const folder = `assets/manual-${hash.digest('hex').slice(0, 8)}`;
  return {
    name: 'manual',
    config: () => ({ define: { 'import.meta.env.MANUAL_FOLDER': JSON.stringify(folder) } }),
    configureServer: (server) => serveManual(server, folder),
    generateBundle() {
      for (const [name, source] of files)
        this.emitFile({ type: 'asset', fileName: `${folder}/${name}`, source });
    },
  };
}
