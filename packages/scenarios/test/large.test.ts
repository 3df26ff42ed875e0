// @module-tag ci
// @module-tag may-repeat: the demo runs on real timers
import { ZooKeeper } from '@vivarium/client';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Demo, type DemoActorState, EnsembleStage, largeProgram, WriteBudget } from '../src/index.ts';
import { OnMember } from './on-member.ts';

let member: OnMember;
let client: ZooKeeper;
let demo: Demo;

beforeEach(async () => {
  member = await OnMember.start();
  client = new ZooKeeper(member.connectString);
  await client.connect();
  const budget = new WriteBudget(
    50,
    () => performance.now(),
    (ms, call) => setTimeout(call, ms),
  );
  const shared = { connectString: member.connectString, budget, random: Math.random, wallMs: Date.now };
  demo = new Demo({
    stage: new EnsembleStage(shared),
    sweeping: new EnsembleStage({ ...shared, evenPaused: true }),
    budget,
    program: largeProgram(),
    onChange: () => undefined,
  });
});

afterEach(async () => {
  await client.close();
  await demo.close();
  await member.end();
});

const hasJoined = ({ clients }: DemoActorState) =>
  clients.every(({ lastFact }) => lastFact !== null && lastFact.what !== 'connected');

it('simulates products with 40,000 znodes and live sessions, and deletes them with the demo', async () => {
  demo.start();
  await expect.poll(() => demo.state().every(hasJoined), { timeout: 240_000 }).toBe(true);
  expect((await client.getChildren('/')).children.sort()).toEqual([
    'clickhouse',
    'hbase',
    'kafka',
    'solr',
    'zookeeper',
  ]);
  const count = await client.getAllChildrenNumber('/');
  expect(count).toBeGreaterThan(38_000);
  expect(count).toBeLessThan(42_000);
  expect((await client.getChildren('/kafka/brokers/ids')).children).toHaveLength(12);
  expect((await client.exists('/kafka/brokers/ids/3'))?.ephemeralOwner).not.toBe(0n);
  await demo.remove(null);
  expect((await client.getChildren('/')).children).toEqual(['zookeeper']);
});

it('neither changes nor deletes a path of the same name that somebody else created', async () => {
  await client.create('/hbase', 'mine');
  await client.create('/hbase/rs', 'mine');
  await demo.switch('hbase', null, true);
  await expect.poll(() => demo.state()[3]?.takenRoot).toBe('/hbase');
  await demo.remove(null);
  expect((await client.getChildren('/hbase')).children).toEqual(['rs']);
});

it('deletes what an interrupted start has left, and creates the tree again', async () => {
  await demo.switch('hbase', null, true);
  await expect.poll(() => demo.state()[3]).toSatisfy(hasJoined);
  await demo.switch('hbase', null, false);
  const { data } = await client.getData('/hbase');
  await client.setData('/hbase', `${new TextDecoder().decode(data ?? new Uint8Array())} Not complete yet.`);
  await client.delete('/hbase/hbaseid');
  await demo.switch('hbase', null, true);
  await vi.waitUntil(async () => (await client.exists('/hbase/hbaseid')) !== null, { timeout: 60_000 });
});
