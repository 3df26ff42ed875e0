import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { NO_NODE, Prng } from '@vivarium/engine';
import { FILE_HEADER_BYTES, makeZxid } from '@vivarium/jute';
import { expect, it, onTestFinished } from 'vitest';
import { runs } from '../../../e2e/harness/runs.ts';
import { examine, findingsOf, findPoint, locateFiles, Repair } from '../src/index.ts';
import { LOG, recovered, writeMember } from './folders.ts';

const OPTIONS = { limit: 1 << 20, onRead: () => undefined, onProgress: () => undefined };
/** Records of this size cover a whole sector. */
const OLD = `/${'o'.repeat(1100)}`;
const SEEDS = Array.from({ length: runs(12) }, (_, at) => at + 1);

/**
 * Writes a folder in which a power cut has left zeros in place of a record. A second log goes on from the record before
 * it: in the next epoch, or on a standalone server with the same zxids.
 */
function writeContinued(dir: string, seed: number) {
  const random = new Prng(seed);
  const [kept, stranded, later] = [1 + random.below(9), 1 + random.below(9), 1 + random.below(20)];
  const isStandalone = seed % 2 === 0;
  const offsets = writeMember(dir, { creates: kept + 1 + stranded, prefix: OLD, isStandalone });
  const damaged = readFileSync(join(dir, LOG)).fill(0, offsets[kept], offsets[kept + 1]);
  const next = writeMember(dir, {
    creates: kept + later,
    isStandalone,
    ...(!isStandalone && { electedAfter: kept }),
  });
  const log = readFileSync(join(dir, LOG));
  const first = isStandalone ? makeZxid(1, kept + 1) : makeZxid(2, 1);
  writeFileSync(
    join(dir, `version-2/log.${first.toString(16)}`),
    Buffer.concat([log.subarray(0, FILE_HEADER_BYTES), log.subarray(next[kept])]),
  );
  writeFileSync(join(dir, LOG), damaged);
  return {
    kept,
    stranded,
    later,
    isStandalone,
    last: first + later - 1,
    end: damaged.subarray(offsets[kept]),
  };
}

it.each(SEEDS)(
  'open, repair and the server agree on a log with a hole before a later log, seed %i',
  async (seed) => {
    const root = mkdtempSync(join(tmpdir(), 'vivarium-stranded-'));
    onTestFinished(() => rmSync(root, { recursive: true }));
    const [dir, to] = [join(root, 'zk-1'), join(root, 'new')];
    const { kept, stranded, later, isStandalone, last, end } = writeContinued(dir, seed);
    const examined = await examine((await locateFiles(dir)).members, {
      ...OPTIONS,
      signal: new AbortController().signal,
    });
    const copy = examined.copies[0] ?? expect.fail();
    expect([copy.start.lastZxid, copy.tree?.lastZxid]).toEqual([last, last]);

    const refusal = findingsOf(examined).find(({ rule }) => rule === 'vivarium-refuses');
    if (isStandalone) expect([refusal, (await recovered(dir)).lastZxid]).toEqual([undefined, last]);
    else await expect(recovered(dir)).rejects.toThrow(refusal?.rest.en ?? expect.fail('no refusal'));

    const prepared = await Repair.prepare(copy, [], OPTIONS);
    const repair = prepared instanceof Repair ? prepared : expect.fail(prepared.en);
    const { lostCount, changes } = await repair.plan();
    expect(lostCount).toBe(stranded);
    // On a standalone server, a salvage would give up the later log for records that were never acknowledged.
    expect(changes.some(({ en }) => en.includes('--salvage'))).toBe(!isStandalone);
    await repair.write(to);
    const { tree } = await recovered(to);
    const paths = [`${OLD}${kept}`, `${OLD}${kept + 2}`, `/n${kept + 1}`, `/n${kept + later}`];
    expect(paths.map((path) => tree.find(path) !== NO_NODE)).toEqual([true, false, true, true]);
    const setAside = readdirSync(to).filter((name) => name.startsWith('set-aside-'));
    expect(setAside.map((name) => readFileSync(join(to, name)).equals(end))).toEqual([true]);

    const restore = (source: string) =>
      findPoint({ source, wanted: null, signal: new AbortController().signal });
    await expect(restore(dir)).rejects.toThrow('"vivarium repair" keeps the transactions from later logs');
    expect((await restore(`${to},${to}`)).state.tree.nodeCount).toBe(tree.nodeCount);
  },
);
