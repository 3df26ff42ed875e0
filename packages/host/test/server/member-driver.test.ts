import { setImmediate } from 'node:timers/promises';
import type { MemberInput, Outbox } from '@vivarium/engine';
import type { Zxid } from '@vivarium/jute';
import type { Mode } from '@vivarium/timeline';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { now } from '../../src/server/clock.ts';
import { MemberDriver } from '../../src/server/member-driver.ts';
import type { MemberPort } from '../../src/server/member-port.ts';

/** Fake member that counts ticks. If `next` is set, its next step emits `modeChanged` with that mode. */
class TickedMember {
  ticks = 0;
  next: Mode | null = null;

  step(input: MemberInput, outbox: Outbox): void {
    if (input.type === 'tick') this.ticks += 1;
    if (this.next === null) return;
    outbox.events.push({ type: 'modeChanged', mode: this.next, reason: { code: 'started' } });
    this.next = null;
  }
}

describe('a member driver', () => {
  const member = new TickedMember();
  const ignore = (): void => undefined;
  const driver = new MemberDriver(member as unknown as MemberPort, {
    clients: ignore,
    links: ignore,
    disk: ignore,
    notice: () => {},
    events: ignore,
    tick: ignore,
    failed: ignore,
  });
  const ticksInASecond = (): number => {
    const before = member.ticks;
    vi.advanceTimersByTime(1_000);
    return member.ticks - before;
  };

  beforeEach(() => {
    vi.useFakeTimers();
  });
  afterEach(() => {
    driver.stop();
    vi.useRealTimers();
  });

  it('ticks often during an election and rarely while the member serves', () => {
    driver.start();
    expect(ticksInASecond()).toBe(100);
    member.next = 'follower';
    vi.advanceTimersByTime(10);
    expect(ticksInASecond()).toBe(20);
    member.next = 'looking';
    vi.advanceTimersByTime(50);
    expect(ticksInASecond()).toBe(100);
    expect(driver.lag.summary().max).toBe(0);
  });
});

describe('the log records of a member driver', () => {
  /** Returns a driver whose member logs the bytes that it receives, and throws after logging none. */
  function logging() {
    const written: string[][] = [];
    let zxid = 0;
    const step = (input: MemberInput, outbox: Outbox): void => {
      if (input.type === 'snapshotWanted') outbox.diskOrders.push({ type: 'roll' });
      if (input.type !== 'clientBytes') return;
      outbox.append(++zxid as Zxid, input.bytes);
      if (input.bytes.length === 0) throw new Error('a broken invariant');
    };
    const ignore = (): void => undefined;
    const driver = new MemberDriver({ step } as MemberPort, {
      clients: ignore,
      links: ignore,
      disk: (orders) =>
        written.push(
          orders.map((each) => ('lastZxid' in each ? `${each.firstZxid}-${each.lastZxid}` : each.type)),
        ),
      events: ignore,
      notice: () => {},
      tick: ignore,
      failed: ignore,
    });
    const log = (bytes: number) =>
      driver.step({ type: 'clientBytes', at: now(), connection: 1, bytes: new Uint8Array(bytes) });
    return { driver, log, written };
  }

  /** Logs a number of records in each turn of the event loop; a turn takes `turnMs`. Returns the groups after each. */
  async function groupsAfter(turns: readonly number[], turnMs: number): Promise<string[]> {
    vi.useFakeTimers({ toFake: ['performance'] });
    onTestFinished(() => void vi.useRealTimers());
    const { log, written } = logging();
    const groups: string[] = [];
    for (const records of turns) {
      for (let i = 0; i < records; i++) log(100);
      await setImmediate();
      vi.advanceTimersByTime(turnMs);
      groups.push(written.splice(0).join());
    }
    return groups;
  }

  it('go to the disk at the end of the event loop turn if a write is alone', async () => {
    expect(await groupsAfter([1, 1], 0)).toEqual(['1-1', '2-2']);
  });

  it('share a sync with those of the next turns while each turn adds several', async () => {
    expect(await groupsAfter([2, 3, 1, 2, 0], 0)).toEqual(['', '', '1-6', '', '7-8']);
  });

  it('wait no longer than a millisecond for more', async () => {
    expect(await groupsAfter([2, 2, 2, 2], 1)).toEqual(['', '1-4', '', '5-8']);
  });

  it('go to the disk at once when they are large, or when another disk operation follows', () => {
    const { driver, log, written } = logging();
    log(100);
    log(64 * 1024);
    log(100);
    driver.step({ type: 'snapshotWanted', at: now() });
    expect(written).toEqual([['1-2'], ['3-3', 'roll']]);
  });

  it('go to the disk at once when 48 inputs have added some, however many others came between', () => {
    const { driver, log, written } = logging();
    for (let i = 0; i < 100; i++) {
      log(100);
      driver.step({ type: 'clientDrained', at: now(), connection: 1 });
    }
    expect(written).toEqual([['1-48'], ['49-96']]);
  });

  it('go to the disk before the first chunk of a snapshot, and keep waiting at later chunks', () => {
    const { driver, log, written } = logging();
    for (const first of [true, false]) {
      log(100);
      const bytes = new Uint8Array(1);
      driver.outbox.diskOrders.push({ type: 'snapshotChunk', zxid: 1 as Zxid, bytes, first, last: false });
      driver.step({ type: 'snapshotDrained', at: now() });
    }
    driver.write();
    expect(written).toEqual([['1-1', 'snapshotChunk'], ['snapshotChunk'], ['2-2']]);
  });

  it('are dropped after a step has thrown', async () => {
    const { driver, log, written } = logging();
    log(100);
    log(0);
    driver.write();
    await setImmediate();
    expect(written).toEqual([]);
  });
});
