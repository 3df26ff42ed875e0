import { ZooKeeper } from '@vivarium/client';
import { TestingCluster } from '@vivarium/testing';
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from 'vitest';

describe('a testing cluster', () => {
  let cluster: TestingCluster;
  const clients: ZooKeeper[] = [];
  const client = async (connectString = cluster.connectString): Promise<ZooKeeper> => {
    const zk = new ZooKeeper(connectString);
    clients.push(zk);
    await zk.connect();
    return zk;
  };
  afterEach(async () => {
    await Promise.all(clients.splice(0).map((zk) => zk.close()));
    await cluster.stop();
  });

  it('keeps its data when the leader is killed and restarted', async () => {
    cluster = await TestingCluster.start();
    const zk = await client();
    await zk.create('/kept', 'yes');
    const first = cluster.leader!;
    await cluster.kill(first);
    await cluster.settled();
    expect(cluster.leader).not.toBe(first);
    expect(cluster.members.find(({ id }) => id === first)?.mode).toBeNull();
    await cluster.restart(first);
    await cluster.settled();
    const own = await client(cluster.members.find(({ id }) => id === first)!.address);
    const { data } = await own.getData('/kept');
    expect(new TextDecoder().decode(data!)).toBe('yes');
  });

  it('elects another leader in the larger part of a partition', async () => {
    cluster = await TestingCluster.start({ members: 3, observers: 1 });
    const first = cluster.leader!;
    cluster.partition([first]);
    await cluster.settled();
    expect(cluster.leader).toEqual(expect.any(Number));
    expect(cluster.leader).not.toBe(first);
    expect(cluster.members.find(({ id }) => id === first)?.mode).toBe('looking');
    cluster.heal();
    await cluster.settled();
    expect(cluster.members.find(({ id }) => id === first)?.mode).toBe('follower');
    expect(() => cluster.partition([7])).toThrow('there is no member 7');
  });

  it('stops serving without a majority, and serves again when a member resumes', async () => {
    cluster = await TestingCluster.start({ settings: { tickTime: '500' } });
    const [paused, killed] = cluster.members.filter(({ id }) => id !== cluster.leader).map(({ id }) => id);
    await cluster.pause(paused!);
    await cluster.kill(killed!);
    await cluster.settled();
    expect(cluster.leader).toBeNull();
    cluster.resume(paused!);
    await cluster.settled();
    expect(cluster.leader).not.toBeNull();
    await cluster.pause(cluster.leader!);
    await expect(cluster.settled(50)).rejects.toThrow(/not settled after 50 ms: .*is not running/);
  });
});

describe('a testing cluster of one member', () => {
  let cluster: TestingCluster;
  beforeAll(async () => {
    cluster = await TestingCluster.start({ members: 1, settings: { tickTime: '3000' } });
  });
  afterAll(() => cluster.stop());

  it('is a standalone server, and can have other settings', async () => {
    expect(cluster.members).toEqual([{ id: 1, address: cluster.connectString, mode: 'standalone' }]);
    const zk = new ZooKeeper(cluster.connectString);
    onTestFinished(() => zk.close());
    await zk.connect();
    expect(await zk.getChildren('/')).toMatchObject({ children: ['zookeeper'] });
  });

  it('refuses options in place of the timeout of settled, which would never pass', async () => {
    await expect(cluster.settled({ timeoutMs: 5 } as never)).rejects.toThrow('settled(timeoutMs)');
  });
});
