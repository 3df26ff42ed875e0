// Restarts the backend whenever its source changes, and keeps Vite's server in front of it.
import { type FSWatcher, globSync, rmSync, watch } from 'node:fs';
import { join } from 'node:path';
import { stopSignals } from '../../platform/src/processes.ts';
import { root } from '../scripts/steps/run.ts';
import { Backend } from './backend.ts';
import { servePage } from './page-server.ts';

/** An editor or Git changes several files in a row. A restart waits until none has changed for this long, ms. */
const QUIET_MS = 100;
const webRoot = join(root, '.cache', `dev-${process.pid}`);

let isEnding = false;
const backend: Backend = new Backend({
  webRoot,
  args: process.argv.slice(2),
  servePage: (address) => servePage(address, webRoot, () => backend.origin()),
  onExit(code, wasLoaded) {
    // A first run ends early after `--help`, a wrong argument or a port that is taken, where no edit helps.
    if (wasLoaded && !backend.hasListened) process.exit(code);
    console.error(`The backend has ended with exit code ${code}. It starts again after the next edit.`);
  },
});

async function restart(): Promise<void> {
  if (backend.hasListened) console.log('Restarting the backend…');
  watchSource();
  await backend.stop();
  if (!isEnding) backend.start();
}

async function end(): Promise<void> {
  isEnding = true;
  await backend.stop();
  process.exit(0);
}

// Use `on`, not `once`: Ctrl C arrives from the terminal, and again from each parent process.
for (const signal of [...stopSignals(), 'SIGHUP']) process.on(signal, () => void end());
process.on('exit', () => rmSync(webRoot, { recursive: true, force: true }));

let due: NodeJS.Timeout | undefined;
let watchers: FSWatcher[] = [];

/** Replaces the watchers, because they miss the files of a directory that was deleted and created again. */
function watchSource(): void {
  for (const watcher of watchers) watcher.close();
  watchers = globSync('{apps/cli,apps/server,packages/*}/src', { cwd: root }).map((source) =>
    watch(join(root, source), { recursive: true }, (_, file) => {
      if (!file?.endsWith('.ts')) return;
      clearTimeout(due);
      due = setTimeout(() => void restart(), QUIET_MS);
    }),
  );
}

watchSource();
backend.start();
