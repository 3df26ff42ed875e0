import { dirname, join, normalize, relative, resolve, sep } from 'node:path';
import type { InlineConfig, Plugin } from 'vite';
import { root } from './run.ts';

/** The source of each entry of the bundle. */
const ENTRIES = {
  main: join(root, 'apps/cli/src/main.ts'),
  'gss-process': join(root, 'packages/client/src/login/gss-process.ts'),
  'member-worker': join(root, 'packages/host/src/thread/member-worker.ts'),
  'upload-process': join(root, 'apps/server/src/writes/transfer/upload-process.ts'),
};
export const NOTICES = 'THIRD-PARTY-NOTICES.md';
const DECLARATIONS = /apps[\\/]cli[\\/]src[\\/](?:run-command|commands[\\/].+[\\/]command)\.ts$/;
const OURS = [join(root, 'apps'), join(root, 'packages')];
const NEIGHBOUR = /new URL\(\s*'([^']+)',\s*import\.meta\.url\s*\)/g;

/**
 * Adjusts `new URL(name, import.meta.url)` to the folder of the packed code, so that it still finds the same files.
 */
const neighboursFrom = (folder: string): Plugin => ({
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
        const file = resolve(dirname(id), name);
        const [entry] = Object.entries(ENTRIES).find(([, each]) => each === file) ?? [];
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
 */
export function packConfig(folder: string, main = ENTRIES.main): InlineConfig {
  return {
    root,
    configFile: false,
    logLevel: 'warn',
    plugins: [neighboursFrom(folder)],
    // The main file of glob has its dependencies built in, which would hide them from the notices.
    resolve: { alias: [{ find: /^glob$/, replacement: 'glob/raw' }] },
    ssr: { noExternal: true, target: 'node' },
    build: {
      ssr: true,
      target: 'node26',
      outDir: folder,
      emptyOutDir: true,
      copyPublicDir: false,
      minify: false,
      license: { fileName: NOTICES },
      reportCompressedSize: false,
      rolldownOptions: {
        input: { ...ENTRIES, main },
        // Use names without a hash: a running program that loads a file later must still find it after a rebuild.
        output: {
          format: 'es',
          entryFileNames: '[name].js',
          chunkFileNames: '[name].js',
          // Every command loads the declarations, with all that they import. As one file, they open much faster.
          codeSplitting: { groups: [{ name: 'start', test: DECLARATIONS }] },
        },
      },
    },
  };
}

/**
 * Returns the configuration that adds CommonJS files to the bundle in `folder`.
 * @param prefix begins the names of the shared chunks
 * @param entries the source file of each entry, relative to the repository
 * @param layers modules that get one chunk with all that they import, apart from what an earlier layer has
 */
export function commonJsConfig(
  folder: string,
  prefix: string,
  entries: Record<string, string>,
  layers: Record<string, RegExp> = {},
): InlineConfig {
  const config = packConfig(folder);
  return {
    ...config,
    build: {
      ...config.build,
      emptyOutDir: false,
      license: false,
      rolldownOptions: {
        input: Object.fromEntries(Object.entries(entries).map(([name, file]) => [name, join(root, file)])),
        // Otherwise an entry would also export what the other chunks need from it.
        preserveEntrySignatures: 'strict',
        // A layer may contain a module that other commands load only on demand.
        checks: { ineffectiveDynamicImport: false },
        output: {
          format: 'cjs',
          entryFileNames: '[name].cjs',
          chunkFileNames: `${prefix}-[name].cjs`,
          // A single entry loads these modules at once, so chunks that are loaded later must not split them up.
          codeSplitting: {
            groups: [
              ...(Object.keys(entries).length === 1 ? [{ name: 'start', tags: ['$initial' as const] }] : []),
              ...Object.entries(layers).map(([name, test]) => ({ name, test })),
            ],
          },
          dynamicImportInCjs: false,
          strict: true,
          comments: false,
          // One other character would make V8 decode a whole chunk, and keep it with two bytes for each.
          minify: { compress: false, mangle: false, codegen: { asciiOnly: true, removeWhitespace: false } },
        },
      },
    },
  };
}
