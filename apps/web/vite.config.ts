import react from '@vitejs/plugin-react';
import { defineConfig, type Rolldown } from 'vite';
import { refuseChunkCycles } from './dev/chunk-cycles.ts';
import { compressedCopies } from './dev/compressed-copies.ts';
import { firstRequests } from './dev/first-requests.ts';
import { hotTexts } from './dev/hot-texts.ts';
import { manual } from './manual/files.ts';

/** True for a module that Tree imports statically, directly or through other modules. */
function isUsedByTree(id: string, graph: Rolldown.ChunkingContext): boolean {
  const importers = new Set([id]);
  for (const each of importers) {
    if (each.endsWith('/tree-page.tsx')) return true;
    for (const importer of graph.getModuleInfo(each)?.importers ?? []) importers.add(importer);
  }
  return false;
}

export default defineConfig({
  plugins: [react(), manual(), hotTexts(), refuseChunkCycles(), firstRequests(), compressedCopies()],
  // Use relative URLs. The server adds its actual base path to the page as <base>.
  base: './',
  dev: { sourcemap: { js: true, css: true } },
  server: {
    // Vite asks for no sign-in. By default it would serve the whole repository with its data folder, also to pages
    // on other ports of this machine.
    fs: { allow: ['.', '../../packages', '../../node_modules'] },
    cors: false,
    headers: { 'cross-origin-resource-policy': 'same-origin' },
    warmup: { clientFiles: ['./src/main.tsx'] },
  },
  build: {
    reportCompressedSize: false,
    target: 'es2023',
    license: { fileName: 'THIRD-PARTY-NOTICES.md' },
    // An inlined font would be a data: URL, which the page's Content-Security-Policy forbids.
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    // Group shared modules. By default each would become a file of its own, and a first visit would need 70 requests.
    rolldownOptions: {
      output: {
        // Shorten the names of shared chunks, which by default list every page that uses them.
        chunkFileNames: ({ name }) => `assets/${name.split('~', 1)[0]}-[hash].js`,
        assetFileNames: ({ names }) =>
          `assets/${names[0]?.includes('~') ? 'shared' : '[name]'}-[hash][extname]`,
        codeSplitting: {
          groups: [
            { name: 'frame', tags: ['$initial'] },
            // These are most of what the pages share. They import nothing from later groups, so there is no cycle.
            {
              name: (id, graph) => (!id.includes('/src/pages/') && isUsedByTree(id, graph) ? 'common' : null),
              minShareCount: 2,
            },
            // Tree's dialogs import its modules, which would split it into twenty files.
            { name: (id, graph) => (id.includes('/src/pages/') && isUsedByTree(id, graph) ? 'tree' : null) },
            { name: 'shared', entriesAware: true, minShareCount: 2 },
          ],
        },
      },
    },
  },
});
