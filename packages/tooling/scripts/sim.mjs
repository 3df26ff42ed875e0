// `npm run sim -- --seed N`: runs the member's production code in the seeded simulator. See packages/sim.
import { ensureBuilt } from './steps/build.mjs';
import { ensureInstalled } from './steps/install.mjs';
import { node } from './steps/run.mjs';

const DASHBOARD = ['--conditions=@vivarium/source', '--import', 'tsx', 'packages/sim/test/observer/run.ts'];

await ensureInstalled();
if (process.argv[2] === '--dashboard') process.exit(await node([...DASHBOARD, ...process.argv.slice(3)]));
await ensureBuilt();
process.exit(await node(['packages/sim/bin/sim.mjs', ...process.argv.slice(2)]));
