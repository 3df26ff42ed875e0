import { spawn } from 'node:child_process';
import type { Socket } from 'node:net';
import type { Writable } from 'node:stream';
import { nullIfSystemError } from './expected-errors.ts';
import { isWindows } from './system.ts';

/** Ends process `$0` and its descendants, such as the `ssh -W` of a ProxyJump that is waiting for a password. */
export const KILL_TREE = `end() {
  children=$(cat "/proc/$1/task/$1/children" || pgrep -P "$1")
  kill "$1"
  for child in $children; do end "$child"; done
}; end "$0"`;

/** Reads lists of resources. When its input ends, because its parent has, it removes those of the last list. */
const REAPER = `
let resources = [];
require('node:readline').createInterface({ input: process.stdin })
  .on('line', (line) => { resources = JSON.parse(line); })
  .on('close', () => {
    for (const each of resources) try {
      if (typeof each === 'string') fs.rmSync(each, { recursive: true });
      else if (each < 0 || child_process.spawnSync('/bin/sh', ['-c', process.argv[1], each]).error) process.kill(each);
    } catch {}
  });`;

/** A process ID, the negative ID of a process group, or the path of a temporary folder. */
type Resource = number | string;

const resources = new Set<Resource>();
let reaper: Writable | null = null;

/** Removes a resource when this process ends, even after SIGKILL. Returns a function that cancels the removal. */
export function removeAtExit(resource: Resource): () => void {
  resources.add(resource);
  updateReaper();
  return () => {
    resources.delete(resource);
    updateReaper();
  };
}

function updateReaper(): void {
  // On Windows, Node.js puts its children into a job that ends with it.
  if (isWindows()) return;
  reaper ??= startReaper();
  reaper.write(`${JSON.stringify([...resources])}\n`);
}

function startReaper(): Writable {
  const child = spawn(process.execPath, ['--eval', REAPER, KILL_TREE], {
    stdio: ['pipe', 'ignore', 'ignore'],
    env: { ...process.env, NODE_OPTIONS: '' },
    detached: true,
  });
  const forget = (): void => {
    reaper = null;
  };
  child.on('error', forget).on('exit', forget).unref();
  return (child.stdin as Socket).on('error', nullIfSystemError).unref();
}
