// @module-tag ci
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  type Hold,
  LeaderElection,
  type LeaseState,
  Lock,
  Membership,
  WorkQueue,
  type ZooKeeper,
} from '../../src/index.ts';
import { Rig } from './rig.ts';

let rig: Rig;
beforeAll(async () => {
  rig = await Rig.start();
});
afterAll(() => rig.end());

/** Holds a lock, a leadership, a membership and a claim, and records the states that each is told. */
async function holdAll(client: ZooKeeper, root: string): Promise<{ holds: Hold[]; told: LeaseState[][] }> {
  const lock = await new Lock(client, `${root}/lock`).acquire();
  const leadership = await new LeaderElection(client, `${root}/latch`, { id: 'a' }).leading();
  const member = new Membership(client, `${root}/group`, 'a');
  await member.joined();
  const queue = new WorkQueue(client, `${root}/queue`);
  await queue.put('job');
  const holds = [lock, leadership, member.hold as Hold, (await queue.claim()).hold];
  const told = holds.map((hold) => {
    const states: LeaseState[] = [];
    hold.subscribe((state) => states.push(state));
    return states;
  });
  return { holds, told };
}

const allAre = (holds: readonly Hold[], wanted: LeaseState) =>
  Promise.all(
    holds.map(
      (hold) => new Promise<void>((resolve) => hold.subscribe((state) => state === wanted && resolve())),
    ),
  );

describe('the holders of a lock, a leadership, a membership and a claim', () => {
  it('are told when the connection is gone, and when they are safe again', async () => {
    const relay = await rig.relay();
    const { holds, told } = await holdAll(await rig.client(relay.connectString), '/back');
    const held = allAre(holds, 'held');
    const unconfirmed = allAre(holds, 'unconfirmed');
    relay.cut();
    await unconfirmed;
    relay.heal();
    await held;
    expect(told).toEqual(holds.map(() => ['unconfirmed', 'held']));
  });

  it('are warned before another client takes over, and lose while the network stays silent', async () => {
    const relay = await rig.relay();
    const client = await rig.client(relay.connectString, {
      sessionTimeoutMs: 3_000,
      expireWhenUnreachable: true,
    });
    const { holds, told } = await holdAll(client, '/silent');
    const next = new Lock(await rig.client(), '/silent/lock').acquire();
    const lost = allAre(holds, 'lost');
    relay.silence();
    await next;
    expect(told.map(([first]) => first)).toEqual(holds.map(() => 'unconfirmed'));
    await lost;
    expect(client.state.name).toBe('expired');
    expect(holds.map(({ signal }) => signal.reason.cause)).toEqual(holds.map(() => 'expired'));
  });
});
