// `npm run screenshots`: takes the pictures of the manual again.
import { browserAdvice, testBrowser } from './steps/browser.mjs';
import { ensureBuilt } from './steps/build.mjs';
import { ensureInstalled } from './steps/install.mjs';
import { node } from './steps/run.mjs';

await ensureInstalled();
await ensureBuilt();
const chromium = await testBrowser();
if (chromium === null) throw new Error(browserAdvice());
process.env.VIVARIUM_CHROMIUM = chromium;
process.exit(await node(['--conditions=@vivarium/source', '--import', 'tsx', 'e2e/screenshots/run.ts']));
