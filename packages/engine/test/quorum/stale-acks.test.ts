import { OpCode } from '@vivarium/jute';
import { describe, expect, it } from 'vitest';
import { Led } from './led.ts';

/** Commits one transaction, so that a later TRUNC has a zxid to truncate to. */
function commitOne(led: Led): void {
  led.ask(3, OpCode.setData, 1);
  led.ack(3, 1);
  led.flushed(1);
}

/**
 * A follower may acknowledge a proposal and then lose its connection. When it reconnects, it may have to truncate that
 * proposal. If its old ack still counted, the proposal could be committed while only one disk has it.
 */
describe('an acknowledgement', () => {
  it('no longer counts once its learner is synchronized again', () => {
    const led = new Led();
    commitOne(led);
    led.ask(2, OpCode.setData, 2);
    led.ack(2, 2);
    led.lose(2);
    led.comeBack(2, 2);
    led.flushed(2);
    expect(led.applied).toEqual([1]);
    led.ack(2, 0);
    led.ack(2, 2);
    expect(led.applied).toEqual([1, 2]);
  });

  it('that arrives late on an old link does not count for the reconnected learner', () => {
    const led = new Led();
    commitOne(led);
    led.ask(3, OpCode.setData, 2);
    led.comeBackOn(12, 2, 2);
    led.ack(2, 2);
    led.flushed(2);
    expect(led.applied).toEqual([1]);
  });
});
