import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { WorkQueue } from '../../src/index.ts';
import { Rig, untilTree } from './rig.ts';

let rig: Rig;
beforeEach(async () => {
  rig = await Rig.start();
});
afterEach(() => rig.end());

const text = (data: Uint8Array) => Buffer.from(data).toString();

describe('a work queue', () => {
  it.each(['simple', 'distributed'] as const)('returns items in order with the %s layout', async (layout) => {
    const queue = new WorkQueue(await rig.client(), '/queue', { layout });
    for (const item of ['one', 'two', '']) await queue.put(item);
    expect((await queue.items())[0]).toMatch(layout === 'simple' ? /^qn-\d{10}$/ : /^queue-\d{10}$/);
    expect([text(await queue.take()), text(await queue.take()), text(await queue.take())]).toEqual([
      'one',
      'two',
      '',
    ]);
    expect(await queue.items()).toEqual([]);
    await expect(queue.take({ deadlineMs: 50 })).rejects.toMatchObject({ name: 'RecipeDeadlineError' });
  });

  it('gives each item to exactly one of the waiting consumers', async () => {
    const putter = new WorkQueue(await rig.client(), '/queue');
    const takers = await Promise.all([1, 2, 3].map(() => rig.client()));
    const taken = takers.map((client) => new WorkQueue(client, '/queue').take());
    for (const item of ['1', '2', '3']) await putter.put(item);
    expect((await Promise.all(taken)).map(text).sort()).toEqual(['1', '2', '3']);
  });

  it('keeps a claimed item until it is finished', async () => {
    const client = await rig.client();
    const queue = new WorkQueue(client, '/work');
    await queue.put('job');
    const claim = await queue.claim();
    expect(text(claim.data)).toBe('job');
    expect(await queue.items()).toHaveLength(1);
    await claim.finish();
    expect(await queue.items()).toEqual([]);
    await expect(claim.finish()).rejects.toMatchObject({ name: 'ItemLostError' });
  });

  it('offers an item again that was given back', async () => {
    const queue = new WorkQueue(await rig.client(), '/work');
    await queue.put('job');
    const claim = await queue.claim();
    const other = new WorkQueue(await rig.client(), '/work').claim();
    await claim.giveBack();
    await (await other).finish();
    await expect(claim.finish()).rejects.toMatchObject({ name: 'ItemLostError' });
  });

  it('keeps the claim of the next consumer when the reply to giving an item back is lost', async () => {
    const relay = await rig.relay();
    const queue = new WorkQueue(await rig.client(relay.connectString), '/work');
    await queue.put('job');
    const claim = await queue.claim();
    const other = new WorkQueue(await rig.client(), '/work');
    const lost = relay.loseNextReply();
    const givenBack = claim.giveBack();
    await lost;
    relay.cut();
    const next = await other.claim();
    relay.heal();
    await givenBack;
    await next.finish();
    expect(await other.items()).toEqual([]);
  });

  it('loses no item when a consumer crashes', async () => {
    const { client, expire } = await rig.mortal();
    const observer = await rig.client();
    const queue = new WorkQueue(observer, '/work');
    await queue.put('job');
    const dying = await new WorkQueue(client, '/work').claim();
    const next = queue.claim();
    await expire();
    await expect(dying.finish()).rejects.toMatchObject({ name: 'SessionLostError' });
    const claim = await next;
    expect(claim.token).toBeGreaterThan(dying.token);
    expect(text(claim.data)).toBe('job');
    await claim.finish();
    expect(await queue.items()).toEqual([]);
  });

  it('is watched by only one idle consumer at a time', async () => {
    const observer = await rig.client();
    const queue = new WorkQueue(observer, '/work');
    const waiting = [];
    for (let i = 1; i <= 3; i += 1) {
      const client = await rig.client();
      waiting.push(new WorkQueue(client, '/work').claim());
      await untilTree(observer, '/work-claims', async () => {
        const line = await observer.getChildren('/work-claims/idle').catch(() => ({ children: [] }));
        return line.children.length === i;
      });
    }
    for (const item of ['1', '2', '3']) await queue.put(item);
    const claims = await Promise.all(waiting);
    expect(claims.map(({ data }) => text(data)).sort()).toEqual(['1', '2', '3']);
  });

  it('finds out whether an item was finished when the reply was lost', async () => {
    const { client, relay } = await rig.mortal();
    const other = await rig.client();
    const queue = new WorkQueue(other, '/work');
    await queue.put('job');
    const claim = await new WorkQueue(client, '/work').claim();
    relay.mute();
    const finished = claim.finish();
    await untilTree(other, '/work', async () => (await queue.items()).length === 0);
    relay.cut();
    relay.heal();
    await finished;
  });
});

describe("a queue node with several items, from Curator's putMulti", () => {
  const layout = 'distributed';
  const consumer = async () => new WorkQueue(await rig.client(), '/work', { layout });

  /** Creates one queue node for each string. Each letter of the string becomes one item of that node. */
  async function filled(...nodes: string[]): Promise<WorkQueue> {
    const client = await rig.client();
    await client.create('/work');
    for (const letters of nodes) {
      const items = [...Buffer.from(letters)].flatMap((letter) => [1, 0, 0, 0, 1, letter]);
      await client.create('/work/queue-', Uint8Array.of(0, 1, 0, 1, ...items, 2), {
        mode: 'persistentSequential',
      });
    }
    return new WorkQueue(client, '/work', { layout });
  }

  it.each(['take', 'claim'])('delivers all items in order to %s, and skips empty nodes', async (how) => {
    const queue = await filled('abc', '', 'd');
    for (const letter of 'abcd') {
      const claim = how === 'claim' ? await queue.claim() : null;
      expect(text(claim?.data ?? (await queue.take()))).toBe(letter);
      await claim?.finish();
    }
    expect(await queue.items()).toEqual([]);
  });

  it('gives each item to one of several consumers', async () => {
    const queues = [await filled('abc', 'd', 'e'), await consumer(), await consumer()];
    const taken = await Promise.all(queues.map((queue) => queue.take()));
    expect(taken.map(text).sort()).toEqual(['a', 'b', 'c']);
  });

  it('keeps the claim on the next item when a finished one is used again', async () => {
    const queue = await filled('ab', 'c');
    const first = await queue.claim();
    await first.finish();
    const second = await queue.claim();
    await expect(first.finish()).rejects.toMatchObject({ name: 'ItemLostError' });
    await first.giveBack();
    expect(text(second.data)).toBe('b');
    await second.finish();
  });

  it('releases the node if the claimed item was taken', async () => {
    const queue = await filled('ab', 'c');
    const claim = await queue.claim();
    await queue.take();
    await expect(claim.finish()).rejects.toMatchObject({ name: 'ItemLostError' });
    expect(text((await queue.claim()).data)).toBe('b');
  });

  it('reports only the first item as in doubt when the reply to take is lost', async () => {
    const queue = await filled('ab', 'c');
    const relay = await rig.relay();
    const unlucky = new WorkQueue(await rig.client(relay.connectString), '/work', { layout });
    void relay.loseNextReply();
    await expect(unlucky.take()).rejects.toMatchObject({ name: 'ItemInDoubtError' });
    expect(text(await queue.take())).toBe('b');
  });
});
