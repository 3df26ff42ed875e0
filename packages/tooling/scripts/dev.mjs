// `npm run dev`: rebuilds what has changed and restarts the dashboard; also rebuilds the page.
import { rmSync } from 'node:fs';
import { ensureBuilt, packed } from './steps/build.mjs';
import { ensureInstalled } from './steps/install.mjs';
import { bin, node } from './steps/run.mjs';

await ensureInstalled();
await ensureBuilt();
// Delete the bundle in `dist/packed`, so that `vivarium` runs the newly compiled code instead of the bundle.
rmSync(packed, { recursive: true, force: true });
await Promise.race([
  node([bin('typescript/bin/tsc'), '-b', 'apps/cli', '--watch', '--preserveWatchOutput']),
  node([bin('vite/bin/vite.js'), 'build', '--watch', '--clearScreen=false'], {
    cwd: new URL('../../../apps/web', import.meta.url),
  }),
  node(['--watch', 'apps/cli/bin/vivarium.js', 'up', ...process.argv.slice(2)]),
]);
