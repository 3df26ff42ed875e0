// `npm run drill`: stages ZooKeeper incidents, and checks what `vivarium doctor` says about them.
import { requireBrowser, testBrowser } from './steps/browser.mjs';
import { ensureBuilt } from './steps/build.mjs';
import { ensureInstalled } from './steps/install.mjs';
import { node } from './steps/run.mjs';

await ensureInstalled();
await ensureBuilt();
if (process.argv.includes('check')) requireBrowser(await testBrowser());
process.exit(
  await node([
    '--conditions=@vivarium/source',
    '--import',
    'tsx',
    'e2e/drills/run.ts',
    ...process.argv.slice(2),
  ]),
);
