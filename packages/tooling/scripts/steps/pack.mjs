// Usage: node pack.mjs FOLDER
import { readFileSync } from 'node:fs';
import { dirname, join, normalize, relative, resolve, sep } from 'node:path';
import { build } from 'vite';
import { root } from './run.mjs';
import { copyTypes } from './types.mjs';

const ENTRIES = {
  main: join(root, 'apps', 'cli', 'dist', 'main.js'),
  // The root package.json maps `import 'vivarium'` and `import 'vivarium/testing'` to the next two entries.
  client: join(root, 'packages', 'client', 'dist', 'index.js'),
  testing: join(root, 'packages', 'testing', 'dist', 'index.js'),
  'gss-process': join(root, 'packages', 'client', 'dist', 'login', 'gss-process.js'),
  'member-worker': join(root, 'packages', 'host', 'dist', 'thread', 'member-worker.js'),
  'upload-process': join(root, 'apps', 'server', 'dist', 'writes', 'transfer', 'upload-process.js'),
};
/** Dependencies that cannot be bundled. npm installs them together with Vivarium. */
const { dependencies = {} } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
const OURS = [join(root, 'apps'), join(root, 'packages')];
const NEIGHBOUR = /new URL\(\s*'([^']+)',\s*import\.meta\.url\s*\)/g;

/** Adjusts `new URL(name, import.meta.url)` to the folder of the packed code, so that it still finds the same files. */
const neighboursFrom = (folder) => ({
  name: 'neighbours',
  transform(code, id) {
    // Vite writes ids with forward slashes on Windows too.
    if (!OURS.some((each) => normalize(id).startsWith(each)) || !code.includes('import.meta')) return null;
    const others = code.replaceAll(NEIGHBOUR, '');
    if (others.includes('import.meta'))
      throw new Error(`${id}: files that it refers to by relative path would be missing from the bundle`);
    return code.replaceAll(NEIGHBOUR, (_, name) => {
      const file = resolve(dirname(id), name);
      const entry = Object.keys(ENTRIES).find((each) => ENTRIES[each] === file);
      const place = entry === undefined ? relative(folder, file).replaceAll(sep, '/') : `./${entry}.js`;
      return `new URL(${JSON.stringify(place)}, import.meta.url)`;
    });
  },
});

/**
 * Packs the compiled program and everything that it imports into a few files. Finding and opening more than a thousand
 * modules one by one would take most of the start time.
 */
async function pack(folder) {
  await build({
    root,
    configFile: false,
    logLevel: 'warn',
    plugins: [neighboursFrom(folder)],
    ssr: { noExternal: true, external: Object.keys(dependencies), target: 'node' },
    build: {
      ssr: true,
      target: 'node20',
      outDir: folder,
      emptyOutDir: true,
      copyPublicDir: false,
      minify: false,
      reportCompressedSize: false,
      rolldownOptions: {
        input: ENTRIES,
        // Use names without a hash: a running program that loads a file later must still find it after a rebuild.
        output: { format: 'es', entryFileNames: '[name].js', chunkFileNames: '[name].js' },
      },
    },
  });
}

const folder = process.argv[2];
await pack(folder);
copyTypes(['client', 'testing'], join(folder, 'types'));
