// `npm run bench`: measures our server and Apache's in turn, in the same run. See e2e/bench.
import { fullBrowser, requireBrowser } from './steps/browser.mjs';
import { ensureBuilt } from './steps/build.mjs';
import { ensureInstalled } from './steps/install.mjs';
import { node } from './steps/run.mjs';

await ensureInstalled();
await ensureBuilt();
// Only the measurements of the page need a browser.
if (process.argv.includes('dashboard') || process.argv.includes('tasks')) requireBrowser(await fullBrowser());
process.exit(
  await node([
    '--conditions=@vivarium/source',
    '--import',
    'tsx',
    'e2e/bench/run.ts',
    ...process.argv.slice(2),
  ]),
);
