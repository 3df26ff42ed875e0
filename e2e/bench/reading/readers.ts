import { strict as assert } from 'node:assert';
import { rmSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { ZooKeeper } from '@vivarium/client';
import { freshDirectory, run, vivariumCommand } from '../../harness/index.ts';
import { verified } from '../../interop/backup-command.ts';

const CHILDREN = 100;
const VALUE_BYTES = 100;
const PARENTS_AT_ONCE = 20;
/** One value of every hundredth parent contains this text. */
const NEEDLE = 'needle';
const TIMEOUT_MS = 600_000;
const BARE_READER = fileURLToPath(new URL('bare-reader.js', import.meta.url));
/** Makes a process print its peak resident memory when it exits. */
const PRINTS_PEAK = `data:text/javascript,process.on('exit',()=>console.error('peak KiB',process.resourceUsage().maxRSS))`;

export type Purpose = 'search' | 'backup';

/** The tree on a server, and the way to it. */
export interface Tree {
  readonly address: string;
  readonly znodes: number;
  readonly hasMultiRead: boolean;
}

const hitsIn = ({ znodes }: Tree): number => Math.ceil(znodes / CHILDREN / 100);

/** Adds parents with their children until a tree of `from` znodes has `to`. */
export async function grow(address: string, from: number, to: number): Promise<void> {
  const client = new ZooKeeper(address, { requestDeadlineMs: TIMEOUT_MS });
  const family = (nth: number) => {
    const writes = client.multi().create(`/parent-${nth}`);
    for (let at = 0; at < CHILDREN; at += 1) {
      const value = `host=${nth}.${at}; role=${at === 0 && nth % 100 === 0 ? NEEDLE : 'worker'}; note=`;
      writes.create(`/parent-${nth}/child-${at}`, value.padEnd(VALUE_BYTES, 'some words '));
    }
    return writes.commit();
  };
  try {
    for (let first = from / CHILDREN; first < to / CHILDREN; first += PARENTS_AT_ONCE)
      await Promise.all(Array.from({ length: PARENTS_AT_ONCE }, (_, at) => family(first + at)));
  } finally {
    await client.close();
  }
}

/** Runs the bare reader on any tree. `ms` is the time of its whole process. */
export async function readBare(
  { address, hasMultiRead }: Omit<Tree, 'znodes'>,
  purpose: Purpose,
): Promise<{ readonly ms: number; readonly znodes: number; readonly hits: number }> {
  const args = [BARE_READER, address, purpose, hasMultiRead ? 'multi' : 'single', NEEDLE];
  const { code, stdout, stderr, durationMs } = await run(process.execPath, args, { timeoutMs: TIMEOUT_MS });
  assert.equal(code, 0, stderr);
  return { ms: durationMs, ...(JSON.parse(stdout) as { znodes: number; hits: number }) };
}

/** Runs the bare reader on a tree from `grow`, checks its result, and returns its time, ms. */
export async function bare(tree: Tree, purpose: Purpose): Promise<number> {
  const { ms, znodes, hits } = await readBare(tree, purpose);
  assert.ok(znodes > tree.znodes && hits === hitsIn(tree), `${znodes} znodes, ${hits} hits`);
  return ms;
}

/** Runs `vivarium cli grep`, and returns the time and the peak memory of its whole process. */
export async function search(tree: Tree): Promise<{ readonly ms: number; readonly peakMiB: number }> {
  const args = [
    '--import',
    PRINTS_PEAK,
    ...vivariumCommand.args,
    'cli',
    '-server',
    tree.address,
    'grep',
    '-l',
    NEEDLE,
  ];
  const { code, stdout, stderr, durationMs } = await run(vivariumCommand.file, args, {
    timeoutMs: TIMEOUT_MS,
  });
  assert.deepEqual([code, stdout.match(/^\/parent-/gm)?.length], [0, hitsIn(tree)], stderr);
  return { ms: durationMs, peakMiB: Number(/peak KiB (\d+)/.exec(stderr)?.[1]) / 1024 };
}

/** Runs `vivarium backup --source walk`, which also stores and verifies its file, and returns its time, ms. */
export async function backup(tree: Tree): Promise<number> {
  const dir = freshDirectory('bench-backup');
  const startedMs = performance.now();
  const made = await verified('--connect', tree.address, '--source', 'walk', '--to', dir);
  const tookMs = performance.now() - startedMs;
  rmSync(dir, { recursive: true });
  assert.ok((made.znodes ?? 0) > tree.znodes);
  return tookMs;
}
