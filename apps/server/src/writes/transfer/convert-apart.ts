import { fork } from 'node:child_process';
import { open, rm } from 'node:fs/promises';
import { getCompileCacheDir } from 'node:module';
import { dirname } from 'node:path';
import { getHeapStatistics } from 'node:v8';
import type { Fault } from '@vivarium/contract';
import { FaultError, tooLarge } from '../../base/faults.ts';
import { SerialQueue } from '../../base/serial-queue.ts';
import type { UploadChoice } from './parsed-node.ts';
import { type Conversion, convertUpload } from './upload-file.ts';
import { isVivariumLine } from './vivarium-lines.ts';

const PROGRAM = new URL('./upload-process.ts', import.meta.url);
const TIMEOUT_MS = 600_000;
const HEAP_FLAG = /^--max[-_]old[-_]space[-_]size=/;
/** Exit code of Node.js on Windows when the heap is full; elsewhere it ends with SIGABRT. */
const ABORTED = 134;
/** Gzip and ZIP expand a file at most about a thousandfold, so the text of this one still fits a small heap. */
const SMALL_BYTES = 16_384;
/** An export that is not compressed does not expand, and is read line by line. */
const SMALL_EXPORT_BYTES = 8_388_608;
/** A line that is full of empty objects takes about twenty times its size, and the heap has other uses too. */
const HEAP_PER_EXPORT_BYTE = 128;
const FIRST_LINE_BYTES = 4_096;

/** The one message that the process sends. */
export type ConversionResult =
  { readonly head: Conversion } | { readonly fault: Fault } | { readonly bug: string };

/** Conversions run one at a time, so that their memory does not add up. Those of viewers never delay the others. */
const queues = { viewers: new SerialQueue(), others: new SerialQueue() };

/**
 * Runs `convertUpload` in a process of its own, with the same heap limit as this one. So no file can block or end the
 * server. A worker thread would not do: if it fills its heap with a large allocation, the whole process ends.
 *
 * @throws the errors of `convertUpload`; disk errors such as DISK_FULL; TOO_LARGE if memory or time run out
 */
export function convertApart(
  from: string,
  to: string,
  choice: UploadChoice = {},
  isByViewer = false,
): Promise<Conversion> {
  return queues[isByViewer ? 'viewers' : 'others'].run(() =>
    run(from, to, choice).finally(() => rm(`${to}.scratch`, { force: true })),
  );
}

/**
 * Converts an upload for a command, where starting a process would take a third of a small import's time. Only a file
 * that could fill the heap is converted apart. A directory cannot, because its files are read one at a time.
 */
export async function convertForCommand(from: string, to: string, choice: UploadChoice): Promise<Conversion> {
  const isSafe = choice.packed === 'folder' || (await isSmall(from, choice));
  return isSafe ? convertUpload(from, to, choice) : convertApart(from, to, choice);
}

async function isSmall(path: string, { format }: UploadChoice): Promise<boolean> {
  await using file = await open(path);
  const { size } = await file.stat();
  if (size <= SMALL_BYTES) return true;
  const bytesMax = Math.min(SMALL_EXPORT_BYTES, getHeapStatistics().heap_size_limit / HEAP_PER_EXPORT_BYTE);
  if (size > bytesMax || format !== undefined) return false;
  const { buffer } = await file.read(Buffer.alloc(FIRST_LINE_BYTES));
  return isVivariumLine(/^(.*)[\r\n]/.exec(buffer.toString())?.[1] ?? '');
}

function run(from: string, to: string, choice: UploadChoice): Promise<Conversion> {
  const child = fork(PROGRAM, [from, to, JSON.stringify(choice)], {
    execArgv: process.execArgv.filter((flag) => HEAP_FLAG.test(flag)),
    env: childEnvironment(),
    stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
  });
  // Do not delay the server's exit. The child ends when it loses its channel.
  child.unref();
  return new Promise((resolve, reject) => {
    let result: ConversionResult | null = null;
    const timer = setTimeout(() => {
      result = { fault: tooLarge('TIME').fault };
      child.kill('SIGKILL');
    }, TIMEOUT_MS).unref();
    child.once('message', (message: ConversionResult) => {
      result = message;
    });
    child.channel?.unref();
    child.once('error', (error) => reject(new Error(`cannot read an upload: ${error.message}`)));
    child.once('close', (code, signal) => {
      clearTimeout(timer);
      if (result === null) reject(endedEarly(code, signal));
      else if ('head' in result) resolve(result.head);
      else reject('fault' in result ? new FaultError(result.fault) : new Error(result.bug));
    });
  });
}

/** Loading its code takes the child as long as reading 10,000 znodes, so it shares this process's cache. */
function childEnvironment(): NodeJS.ProcessEnv {
  const cache = getCompileCacheDir();
  // Node.js adds a directory for its version. It would also read the extra certificates at once, which the child never uses.
  return { ...process.env, NODE_COMPILE_CACHE: cache && dirname(cache), NODE_EXTRA_CA_CERTS: undefined };
}

function endedEarly(code: number | null, signal: NodeJS.Signals | null): Error {
  // The kernel sends SIGKILL to the largest process if the machine or the container has no memory left.
  if (code === ABORTED || ['SIGABRT', 'SIGTRAP', 'SIGKILL'].includes(signal ?? ''))
    return tooLarge('MEMORY', Math.round(getHeapStatistics().heap_size_limit / 1_048_576));
  return new Error(`${PROGRAM.pathname} ended with ${signal ?? `exit code ${code}`}`);
}
