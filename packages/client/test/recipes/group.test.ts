import { Perms } from '@vivarium/jute';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { Barrier, Configuration, Counter, Group, Membership, OPEN_ACL } from '../../src/index.ts';
import { Rig } from './rig.ts';

let rig: Rig;
beforeEach(async () => {
  rig = await Rig.start();
});
afterEach(() => rig.end());

const text = (data: Uint8Array | undefined) => Buffer.from(data ?? []).toString();

function untilMembers(group: Group, ids: string): Promise<void> {
  const are = () => group.members.map(({ id }) => id).join(' ') === ids;
  return new Promise((resolve) => {
    if (are()) return resolve();
    const end = group.cache.subscribe(() => {
      if (!are()) return;
      end();
      resolve();
    });
  });
}

describe('a group', () => {
  it('reports members that join, change, leave or expire', async () => {
    const { client, expire } = await rig.mortal();
    const group = new Group(await rig.client(), '/group');
    await group.ready();
    const heard: string[] = [];
    group.subscribe((what, id) => heard.push(`${what} ${id}`));
    const one = new Membership(await rig.client(), '/group', 'one', 'first');
    const two = new Membership(client, '/group', 'two');
    await Promise.all([one.joined(), two.joined()]);
    await untilMembers(group, 'one two');
    expect(text(group.members[0]?.payload)).toBe('first');
    await one.setPayload('changed');
    await expire();
    await untilMembers(group, 'one');
    expect(two.state).toMatchObject({ name: 'lost', error: { name: 'SessionLostError' } });
    await one.leave();
    await untilMembers(group, '');
    expect(heard.sort()).toEqual(['changed one', 'joined one', 'joined two', 'left one', 'left two']);
    await group.close();
  });

  it('creates a deleted member again, with its current payload', async () => {
    const other = await rig.client();
    const one = new Membership(await rig.client(), '/group', 'one', 'a');
    await one.joined();
    await one.setPayload('b');
    const before = one.state;
    const again = new Promise((resolve) =>
      one.subscribe((state) => state.name === 'joined' && resolve(state)),
    );
    await other.delete('/group/one');
    expect(await again).not.toEqual(before);
    expect(text((await other.getData('/group/one')).data ?? undefined)).toBe('b');
  });

  it('lets a second member with the same id join when the first has left', async () => {
    const first = new Membership(await rig.client(), '/group', 'same', 'first');
    await first.joined();
    const second = new Membership(await rig.client(), '/group', 'same', 'second');
    await new Promise<void>((resolve) => second.subscribe(({ name }) => name === 'waiting' && resolve()));
    await expect(second.joined({ deadlineMs: 50 })).rejects.toMatchObject({ name: 'RecipeDeadlineError' });
    await first.leave();
    await second.joined();
    await second.leave();
    expect(await (await rig.client()).exists('/group/same')).toBeNull();
  });

  it('keeps the node of the next member with the same id when the reply to leaving is lost', async () => {
    const relay = await rig.relay();
    const first = new Membership(await rig.client(relay.connectString), '/group', 'same');
    await first.joined();
    const other = await rig.client();
    const second = new Membership(other, '/group', 'same');
    const lost = relay.loseNextReply();
    const left = first.leave();
    await lost;
    relay.cut();
    await second.joined();
    const before = await other.exists('/group/same');
    relay.heal();
    await left;
    expect(before).not.toBeNull();
    expect(await other.exists('/group/same')).toEqual(before);
  });
});

describe('a configuration', () => {
  it('reaches every subscriber, and refuses a writer that has not seen the latest version', async () => {
    const publisher = new Configuration(await rig.client(), '/config/app');
    const clients = [await rig.client(), await rig.client(), await rig.client()];
    const told = clients.map((client) => {
      const configuration = new Configuration(client, '/config/app');
      const three = new Promise<string>((resolve) => {
        void configuration.follow((version) => version?.version === 2 && resolve(text(version.data)));
      });
      return { configuration, three };
    });
    expect(await publisher.publish('one', { version: -1 })).toBe(0);
    await expect(publisher.publish('one', { version: -1 })).rejects.toMatchObject({ codeName: 'NODEEXISTS' });
    expect(await publisher.publish('two', { version: 0 })).toBe(1);
    await expect(publisher.publish('x', { version: 0 })).rejects.toMatchObject({ codeName: 'BADVERSION' });
    expect(await publisher.publish('three')).toBe(2);
    expect(await Promise.all(told.map(({ three }) => three))).toEqual(['three', 'three', 'three']);
    expect(told[0]?.configuration.latest).toMatchObject({ version: 2 });
  });
});

describe('a counter and a barrier', () => {
  it('add up concurrent changes without a loss', async () => {
    const clients = await Promise.all([rig.client(), rig.client(), rig.client()]);
    const counters = clients.map((client) => new Counter(client, '/counters/c'));
    await Promise.all(
      counters.map(async (counter) => {
        for (let i = 0; i < 10; i += 1) await counter.add(1n);
      }),
    );
    expect(await counters[0]?.get()).toBe(30n);
    expect(await counters[0]?.add(-31n)).toBe(-1n);
  });

  it('make everyone wait until the barrier is lifted', async () => {
    const [a, b] = [new Barrier(await rig.client(), '/gates/x'), new Barrier(await rig.client(), '/gates/x')];
    await b.passed();
    await a.raise();
    await a.raise();
    await expect(b.passed({ deadlineMs: 50 })).rejects.toMatchObject({ name: 'RecipeDeadlineError' });
    const passed = b.passed();
    await a.lift();
    await passed;
  });

  it('lift a barrier that the client may delete but not read', async () => {
    const client = await rig.client();
    await client.create('/gate', null, { acl: OPEN_ACL.map((entry) => ({ ...entry, perms: Perms.admin })) });
    await new Barrier(client, '/gate').lift();
    expect(await client.exists('/gate')).toBeNull();
  });

  it('keep a barrier that was raised again while the reply to lifting it was lost', async () => {
    const relay = await rig.relay();
    const other = await rig.client();
    const [a, b] = [new Barrier(await rig.client(relay.connectString), '/gate'), new Barrier(other, '/gate')];
    await a.raise();
    const lost = relay.loseNextReply();
    const lifted = a.lift();
    await lost;
    relay.cut();
    await b.raise();
    relay.heal();
    await lifted;
    expect(await other.exists('/gate')).not.toBeNull();
  });
});
