import { readFileSync } from 'node:fs';
import { dirname, join, normalize, relative, resolve, sep } from 'node:path';
import { defaultServerConditions } from 'vite';
import { root } from './run.mjs';

/** @typedef {[folder: string, module: string]} Entry */

/**
 * Each entry's package, and its module below `src`.
 * @type {Record<string, Entry>}
 */
const ENTRIES = {
  main: ['apps/cli', 'main'],
  // The root package.json maps `import 'vivarium'` and `import 'vivarium/testing'` to the next two entries.
  client: ['packages/client', 'published'],
  testing: ['packages/testing', 'index'],
  'gss-process': ['packages/client', 'login/gss-process'],
  'member-worker': ['packages/host', 'thread/member-worker'],
  'upload-process': ['apps/server', 'writes/transfer/upload-process'],
};
/** @param {Entry} entry */
const sourceOf = ([folder, module]) => join(root, folder, 'src', `${module}.ts`);
/** @param {Entry} entry */
const compiledOf = ([folder, module]) => join(root, folder, 'dist', `${module}.js`);
/** Dependencies that cannot be bundled. npm installs them together with Vivarium. */
const { dependencies = {} } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
export const NOTICES = 'THIRD-PARTY-NOTICES.md';
const OURS = [join(root, 'apps'), join(root, 'packages')];
const NEIGHBOUR = /new URL\(\s*'([^']+)',\s*import\.meta\.url\s*\)/g;

/**
 * Adjusts `new URL(name, import.meta.url)` to the folder of the packed code, so that it still finds the same files.
 * @param {string} folder
 * @param {Record<string, string>} moved
 * @returns {import('vite').Plugin}
 */
const neighboursFrom = (folder, moved) => ({
  name: 'neighbours',
  enforce: 'pre',
  transform: {
    filter: { code: 'import.meta' },
    handler(code, id) {
      // Vite writes ids with forward slashes on Windows too.
      if (!OURS.some((each) => normalize(id).startsWith(each))) return null;
      const others = code.replaceAll(NEIGHBOUR, '');
      if (others.includes('import.meta'))
        throw new Error(`${id}: files that it refers to by relative path would be missing from the bundle`);
      const adjusted = code.replaceAll(NEIGHBOUR, (_, name) => {
        const named = resolve(dirname(id), name);
        const file = moved[named] ?? named;
        const [entry] = Object.entries(ENTRIES).find(([, each]) => compiledOf(each) === file) ?? [];
        const place = entry === undefined ? relative(folder, file).replaceAll(sep, '/') : `./${entry}.js`;
        return `new URL(${JSON.stringify(place)}, import.meta.url)`;
      });
      // The lines keep their numbers, so the source map stays valid.
      return { code: adjusted, map: null };
    },
  },
});

/**
 * Returns the Vite configuration that packs the program's source and everything that it imports into a few files,
 * without checking types. Opening more than a thousand modules one by one would take most of the start time.
 *
 * @param {string} folder
 * @param {Record<string, string>} moved replacements for paths that the source refers to
 * @returns {import('vite').InlineConfig}
 */
export function packConfig(folder, moved = {}) {
  return {
    root,
    configFile: false,
    logLevel: 'warn',
    plugins: [neighboursFrom(folder, moved)],
    // The main file of glob has its dependencies built in, which would hide them from the notices.
    resolve: { alias: [{ find: /^glob$/, replacement: 'glob/raw' }] },
    ssr: {
      noExternal: true,
      external: Object.keys(dependencies),
      target: 'node',
      resolve: { conditions: ['@vivarium/source', ...defaultServerConditions] },
    },
    build: {
      ssr: true,
      target: 'node20',
      outDir: folder,
      emptyOutDir: true,
      copyPublicDir: false,
      minify: false,
      license: { fileName: NOTICES },
      reportCompressedSize: false,
      rolldownOptions: {
        input: Object.fromEntries(Object.entries(ENTRIES).map(([name, entry]) => [name, sourceOf(entry)])),
        // Use names without a hash: a running program that loads a file later must still find it after a rebuild.
        output: { format: 'es', entryFileNames: '[name].js', chunkFileNames: '[name].js' },
      },
    },
  };
}
