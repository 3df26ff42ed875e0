import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, mkdirSync, openSync } from 'node:fs';
import { dirname } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { withFlags } from '@vivarium/config';
import { hasCode } from '@vivarium/platform';
import { hasEnded, isServer, removePidFile, runningProcess, writePidFile } from './pid-file.ts';
import type { ServerPaths } from './zk-server.ts';

/** A server that is still recovering after this long counts as started, ms. */
const START_TIMEOUT_MS = 10_000;
/** A server that is still running this long after it was asked to stop is killed, ms. */
const STOP_TIMEOUT_MS = 30_000;
/** Longest wait for a killed server, which a hanging disk can keep alive, ms. */
const KILL_TIMEOUT_MS = 10_000;
const POLL_MS = 20;

const launcher = fileURLToPath(new URL('../../../bin/vivarium.js', import.meta.url));

/** Returns the shell command that `start` runs. */
export function backgroundCommand(paths: ServerPaths, jvmFlags: readonly string[]): string {
  const words = [process.execPath, launcher, 'server', 'start-foreground', paths.config];
  const command = `${words.map((word) => `"${word}"`).join(' ')} ${withFlags('', jvmFlags)}`.trimEnd();
  return `${command} > "${paths.outputFile}" 2>&1 < /dev/null`;
}

export async function startInBackground(paths: ServerPaths): Promise<number> {
  process.stdout.write('Starting zookeeper ... ');
  const running = runningProcess(paths.pidFile);
  if (running !== null && isServer(running)) {
    process.stdout.write(`already running as process ${running}.\n`);
    return 1;
  }
  mkdirSync(dirname(paths.outputFile), { recursive: true, mode: 0o700 });
  const output = openSync(paths.outputFile, 'w');
  const child = spawn(process.execPath, [launcher, 'server', 'start-foreground', paths.config], {
    detached: true,
    // The child reports over the IPC channel that it is serving. The channel is closed before this process exits.
    stdio: ['ignore', output, output, 'ipc'],
    env: paths.env as NodeJS.ProcessEnv,
  });
  closeSync(output);
  try {
    if (child.pid !== undefined) writePidFile(paths.pidFile, child.pid);
  } catch (error) {
    // Kill the server that was just started, because `stop` could not find it without a pid file.
    const ended = once(child, 'exit');
    child.kill('SIGKILL');
    await ended;
    process.stdout.write('FAILED TO WRITE PID\n');
    const { code } = error as NodeJS.ErrnoException;
    process.stderr.write(
      `The pid file ${paths.pidFile} cannot be written: ${code}. No server was started.\n`,
    );
    return 1;
  }
  const serving = new Promise<boolean>((resolve) => {
    child.once('message', () => resolve(true));
    child.once('exit', () => resolve(false));
    child.once('error', () => resolve(false));
  });
  const timeout = new AbortController();
  const late = delay(START_TIMEOUT_MS, true, { signal: timeout.signal }).catch(() => true);
  const started = await Promise.race([serving, late]);
  timeout.abort();
  if (child.connected) child.disconnect();
  child.unref();
  if (started) {
    process.stdout.write('STARTED\n');
    return 0;
  }
  removePidFile(paths.pidFile);
  process.stdout.write('FAILED TO START\n');
  process.stderr.write(`See ${paths.outputFile} for details\n`);
  return 1;
}

export async function stopInBackground(paths: ServerPaths): Promise<number> {
  process.stdout.write('Stopping zookeeper ... ');
  const { pidFile } = paths;
  if (!existsSync(pidFile)) return nothingToStop(`could not find file ${pidFile}`);
  const pid = runningProcess(pidFile);
  if (pid === null) {
    removePidFile(pidFile);
    return nothingToStop(`the process in ${pidFile} is not running`);
  }
  if (!isServer(pid)) return nothingToStop(`process ${pid} in ${pidFile} is another program`);
  const failure = await end(pid);
  if (failure !== null) {
    process.stdout.write('FAILED TO STOP\n');
    process.stderr.write(`Process ${pid} ${failure}.\n`);
    return 1;
  }
  removePidFile(pidFile);
  process.stdout.write('STOPPED\n');
  return 0;
}

function nothingToStop(reason: string): number {
  process.stdout.write(`no zookeeper to stop (${reason})\n`);
  return 0;
}

/** Ends a process. Returns null once it has ended, and otherwise the reason. */
async function end(pid: number): Promise<string | null> {
  try {
    if (await endsBy(pid, 'SIGTERM', STOP_TIMEOUT_MS)) return null;
    return (await endsBy(pid, 'SIGKILL', KILL_TIMEOUT_MS)) ? null : 'is still running after SIGKILL';
  } catch (error) {
    if (hasCode(error, 'ESRCH')) return null;
    if (hasCode(error, 'EPERM')) return 'belongs to another user: run this command as that user';
    throw error;
  }
}

async function endsBy(pid: number, signal: NodeJS.Signals, maxWaitMs: number): Promise<boolean> {
  process.kill(pid, signal);
  for (let waitedMs = 0; waitedMs < maxWaitMs && !hasEnded(pid); waitedMs += POLL_MS) await delay(POLL_MS);
  return hasEnded(pid);
}
