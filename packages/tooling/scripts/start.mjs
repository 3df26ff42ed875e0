// `npm start`: installs, builds what it needs and starts the dashboard. Arguments after `--` go to `vivarium up`.
import { requireNode } from '../../../apps/cli/bin/node-version.js';

// An old Node.js could parse neither the steps nor a top-level await, and would never print the refusal.
async function start() {
  const { ensureRunnable } = await import('./steps/build.mjs');
  const { ensureInstalled } = await import('./steps/install.mjs');
  const { node } = await import('./steps/run.mjs');
  await ensureInstalled({ withTools: false });
  await ensureRunnable();
  process.exit(await node(['apps/cli/bin/vivarium.js', 'up', ...process.argv.slice(2)]));
}

requireNode('building');
void start();
