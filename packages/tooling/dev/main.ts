// Bundles and restarts the backend whenever its source changes, and keeps Vite's server in front of it.
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { build, type InlineConfig, mergeConfig, type Rolldown } from 'vite';
import { stopSignals } from '../../platform/src/processes.ts';
import { packConfig } from '../scripts/steps/pack-config.mjs';
import { root } from '../scripts/steps/run.mjs';
import { Backend } from './backend.ts';
import { servePage } from './page-server.ts';

/** Lies outside every `dist`, so that no package can contain this bundle. */
const folder = join(root, '.cache', `dev-${process.pid}`);
const webRoot = join(folder, 'page');
const WATCHING: InlineConfig = {
  clearScreen: false,
  build: {
    watch: { buildDelay: 100 },
    sourcemap: true,
    license: false,
    emptyOutDir: false,
    rolldownOptions: { input: { main: join(import.meta.dirname, 'backend-entry.ts') } },
  },
};

let isEnding = false;
const backend: Backend = new Backend({
  program: join(folder, 'main.js'),
  args: process.argv.slice(2),
  servePage: (address) => servePage(address, webRoot, () => backend.origin()),
  onExit(code) {
    // No edit helps after `--help`, a wrong argument or a port that is taken.
    if (!backend.hasListened) process.exit(code);
    console.error(`The backend has ended with exit code ${code}. It starts again after the next edit.`);
  },
});

async function restart(): Promise<void> {
  if (backend.hasListened) console.log('Restarting the backend…');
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
process.on('exit', () => rmSync(folder, { recursive: true, force: true }));

// Otherwise the bundler sets `production`, which turns off React's hot reload.
process.env.NODE_ENV = 'development';
console.log('Building the backend…');
const config = mergeConfig(packConfig(folder, { [join(root, 'apps', 'web', 'dist')]: webRoot }), WATCHING);
const watcher = (await build(config)) as Rolldown.RolldownWatcher;
// After a failed build, Vite prints the error, and the former backend keeps running.
watcher.on('event', ({ code }) => (code === 'BUNDLE_END' ? restart() : undefined));
