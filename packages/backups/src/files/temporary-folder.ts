import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { endBySignal, stopSignals } from '@vivarium/platform';

const SIGNALS = new Set([...stopSignals(), 'SIGHUP'] as const);

const open = new Set<string>();

function remove(path: string): void {
  rmSync(path, { recursive: true, force: true, maxRetries: 3 });
  open.delete(path);
  if (open.size > 0) return;
  process.off('exit', removeAll);
  for (const signal of SIGNALS) process.off(signal, onSignal);
}

function removeAll(): void {
  for (const path of open) remove(path);
}

/** A signal that nobody else handles ends the process without an `exit` event. */
function onSignal(signal: NodeJS.Signals): void {
  if (process.listenerCount(signal) > 1) return;
  removeAll();
  endBySignal(signal);
}

/** Creates a folder that only its owner can read. It is removed by `close`, or when the process ends. */
export function temporaryFolder(): { readonly path: string; close(): void } {
  if (open.size === 0) {
    process.on('exit', removeAll);
    for (const signal of SIGNALS) process.prependListener(signal, onSignal);
  }
  const path = mkdtempSync(join(tmpdir(), 'vivarium-files-'));
  open.add(path);
  return { path, close: () => remove(path) };
}
