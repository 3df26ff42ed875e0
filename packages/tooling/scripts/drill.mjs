// `npm run drill`: stages ZooKeeper incidents, and checks what `vivarium doctor` says about them.
import { ensureBuilt } from './steps/build.mjs';
import { ensureInstalled } from './steps/install.mjs';
import { node } from './steps/run.mjs';

await ensureInstalled();
await ensureBuilt();
process.exit(
  await node([
    '--conditions=@vivarium/source',
    '--import',
    'tsx',
    'e2e/drills/run.ts',
    ...process.argv.slice(2),
  ]),
);
