import type { MemberInput, Outbox } from '@vivarium/engine';
import type { Mode } from '@vivarium/timeline';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { MemberDriver } from '../../src/server/member-driver.ts';
import type { MemberPort } from '../../src/server/member-port.ts';

/** Fake member that counts ticks. If `next` is set, its next step emits `modeChanged` with that mode. */
class TickedMember {
  ticks = 0;
  next: Mode | null = null;

  step(input: MemberInput, outbox: Outbox): void {
    if (input.type === 'tick') this.ticks += 1;
    if (this.next === null) return;
    outbox.events.push({ type: 'modeChanged', mode: this.next, cause: '', reason: { code: 'started' } });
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
