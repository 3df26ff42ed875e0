import { describe, expect, it } from 'vitest';
import { LeaderConfig } from '../../../src/source/ensemble/members/leader-config.ts';

const buildConfig = (length = 0): string =>
  Array.from({ length }, (_, index) => `server.${index + 1}=zk${index + 1}:2888:3888`).join('\n');

/** A dashboard with a session at one member. */
class Reader {
  reads = 0;
  #sizes: readonly number[] = [];
  readonly #session: number;
  readonly #config = new LeaderConfig(async ({ port }) => {
    this.reads += 1;
    return { kind: 'member', idByte: port, config: buildConfig(this.#sizes[port - 1]) };
  });

  constructor(session: number) {
    this.#session = session;
  }

  /** Returns the number of members that it finds, if the polled ones show these numbers of lines; 0 is down. */
  async count(sizes: readonly number[], leader: number | null, epoch = 1): Promise<number> {
    this.#sizes = sizes;
    // Other lines come with a restart.
    const whereOf = (sid: number) => ({ host: 'zk', port: sid, sinceMs: sizes[sid - 1] ?? null });
    const text = await this.#config.of(buildConfig(sizes[this.#session - 1]), {
      epoch,
      leader: leader === null ? null : whereOf(leader),
      followers: sizes.flatMap((size, index) =>
        index + 1 === leader || size === 0 ? [] : whereOf(index + 1),
      ),
      sessionAt: `zk:${this.#session}`,
    });
    return text.split('\n').length;
  }
}

describe.each([1, 2, 3])('with a session at member %i', (session) => {
  it('opens one further session in each epoch', async () => {
    const reader = new Reader(session);
    for (const leader of [3, 3, null]) await reader.count([3, 3, 3], leader);
    expect(reader.reads).toBe(1);
    await reader.count([3, 3, 3], 3, 2);
    expect(reader.reads).toBe(2);
  });

  it('finds the members that the snapshot of a restarted leader lacks', async () => {
    const reader = new Reader(session);
    await reader.count([3, 3, 3], 3);
    expect(await reader.count([5, 5, 3], 3, 2)).toBe(5);
  });

  it('keeps the leader’s lines during a rolling growth, until an added member leads', async () => {
    const reader = new Reader(session);
    expect(await reader.count([3, 3, 3], 3)).toBe(3);
    expect(await reader.count([5, 3, 3], 3)).toBe(3);
    expect(await reader.count([5, 5, 3], 3)).toBe(3);
    expect(await reader.count([5, 5, 5], null)).toBe(5);
  });
});

it('keeps the added members while the followers are down, but not if they return without them', async () => {
  const reader = new Reader(3);
  expect(await reader.count([5, 5, 3], 3)).toBe(5);
  expect(await reader.count([0, 0, 3], 3)).toBe(5);
  expect(await reader.count([3, 5, 3], 3)).toBe(3);
});

it('ignores the lines of a removed server that still follows, also during an election', async () => {
  const reader = new Reader(4);
  for (const leader of [3, null]) expect(await reader.count([3, 3, 3, 4], leader)).toBe(3);
});
