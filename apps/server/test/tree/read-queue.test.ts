import { expect, it, vi } from 'vitest';
import { type Priority, ReadQueue } from '../../src/tree/index/read-queue.ts';
import { ModelLink } from './model-link.ts';
import { ModelTree } from './model-tree.ts';

const linksOf = (speeds: readonly number[]) =>
  speeds.flatMap((kBs) => [20, 150, 300, 600].map((roundTripMs) => ({ kBs, roundTripMs })));

/** Returns a function that sends reads of one size through a new queue. */
function readerOn(link: ModelLink, hasReplica: boolean) {
  const queue = new ReadQueue({
    tree: new ModelTree().reader(),
    clock: link,
    readsFromMemory: () => hasReplica,
  });
  return async (count: number, bytes: number, place: 'local' | 'remote'): Promise<void> => {
    const read = () =>
      new Promise<void>((resolve) => {
        const send = async () => {
          if (place === 'remote') link.carry(bytes);
          resolve();
          return bytes;
        };
        queue.add({ expectedBytes: () => bytes, send }, 'user');
      });
    await Promise.all(Array.from({ length: count }, read));
  };
}

it('the read queue serves users, then verdicts, and in every fourth round the oldest read', async () => {
  const queue = new ReadQueue({ tree: new ModelTree().reader(), clock: new ModelLink({ kBs: 1 }) });
  const sent: Priority[] = [];
  const read = (priority: Priority) =>
    new Promise<void>((resolve) => {
      const send = async () => {
        sent.push(priority);
        resolve();
        return 1;
      };
      queue.add({ expectedBytes: () => 1e9, send }, priority);
    });
  const user = async () => {
    for (let count = 0; count < 7; count += 1) await read('user');
  };
  await Promise.all([read('background'), read('verdict'), user()]);
  expect(sent.join(' ')).toBe('user user user verdict user user user background user');
});

it.each(linksOf([30, 300, 3_000]))(
  'a read that is abandoned or served from memory does not slow later ones at $kBs kB/s and $roundTripMs ms',
  async (shape) => {
    const timeAfter = async (localSizes: readonly number[], hasReplica = false): Promise<number> => {
      const link = new ModelLink(shape);
      const read = readerOn(link, hasReplica);
      await read(1, 100, 'remote');
      for (const bytes of localSizes) await read(1, bytes, 'local');
      await read(500, 1_000, 'remote');
      return link.waitedMs();
    };
    expect(await timeAfter([0])).toBe(await timeAfter([]));
    expect(await timeAfter([200], true)).toBe(await timeAfter([]));
  },
);

it.each(linksOf([10, 30, 100]))(
  'beside a replica, the queue rests after each large round at $kBs kB/s and $roundTripMs ms',
  async (shape) => {
    const link = new ModelLink(shape);
    const rest = vi.spyOn(link, 'rest');
    const read = readerOn(link, true);
    await read(500, 130, 'local');
    for (let turn = 1; turn <= 5; turn += 1) {
      await read(500, 130, 'remote');
      await read(500, 130, 'local');
      expect(rest).toHaveBeenCalledTimes(turn);
    }
  },
);
