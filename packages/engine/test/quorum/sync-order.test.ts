import { OpCode } from '@vivarium/jute';
import { describe, expect, it } from 'vitest';
import { Led } from './led.ts';

/**
 * Apache's follower queues the requests of its clients and accepts an answer only for the request at the head of the
 * queue. After one answer out of order, the follower would never reply to any client again.
 */
describe('answers to a learner, in the order of its requests', () => {
  it('a sync does not overtake an earlier write of the same learner', () => {
    const led = new Led();
    led.ask(2, OpCode.setData, 1);
    led.ask(2, OpCode.sync, 2);
    led.pong(2);
    led.pong(3);
    expect(led.said).toEqual([]);
    led.ack(2, 1);
    led.ack(3, 1);
    expect(led.said).toEqual(['commit 1', 'sync']);
  });

  it('a write does not overtake an earlier sync of the same learner', () => {
    const led = new Led();
    led.ask(2, OpCode.sync, 1);
    led.ask(2, OpCode.setData, 2);
    led.ask(2, OpCode.sync, 3);
    led.ask(2, OpCode.setData, 4);
    led.ack(2, 1);
    led.ack(3, 1);
    expect(led.said).toEqual([]);
    led.pong(3);
    led.ack(2, 1);
    led.ack(3, 1);
    expect(led.said).toEqual(['sync', 'commit 1']);
    led.pong(3);
    led.ack(2, 2);
    led.ack(3, 2);
    expect(led.said).toEqual(['sync', 'commit 1', 'sync', 'commit 2']);
  });

  it('a waiting request of one learner does not delay another learner', () => {
    const led = new Led();
    led.ask(3, OpCode.sync, 1);
    led.ask(2, OpCode.setData, 1);
    led.ack(2, 1);
    led.ack(3, 1);
    expect(led.said).toEqual(['commit 1']);
  });

  it('a sync waits for a quorum that still follows', () => {
    const led = new Led();
    led.ask(2, OpCode.sync, 1);
    led.leader.linkClosed(3, { code: 'quoted', text: 'gone' });
    expect(led.said).toEqual([]);
    led.pong(2);
    expect(led.said).toEqual(['sync']);
  });

  it('a sync also waits for a learner that joined later', () => {
    const led = new Led();
    let reached = 0;
    led.leader.confirm(() => reached++);
    for (const sid of [2, 3]) led.leader.linkClosed(sid, { code: 'quoted', text: 'gone' });
    led.rejoin(3);
    expect(reached).toBe(0);
    led.pong(3);
    expect(reached).toBe(1);
  });
});
