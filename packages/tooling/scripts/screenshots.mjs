// `npm run screenshots`: takes the pictures of the manual again.
import { requireBrowser, testBrowser } from './steps/browser.mjs';
import { ensureBuilt } from './steps/build.mjs';
import { ensureInstalled } from './steps/install.mjs';
import { FROM_SOURCE, node } from './steps/run.mjs';

await ensureInstalled();
await ensureBuilt();
requireBrowser(await testBrowser());
process.exit(await node([...FROM_SOURCE, 'e2e/screenshots/run.ts', ...process.argv.slice(2)]));
