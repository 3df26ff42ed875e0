import { OpCode, Perms } from '@vivarium/jute';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { BulkReader, type HoldBack, type ZooKeeper, type ZooKeeperOptions } from '../../src/index.ts';
import { LINK } from '../../src/reading/link.ts';
import { Rig } from '../recipes/rig.ts';

const MIB = 2 ** 20;
/** The server refuses a batch of this many values of 1 MB: its reply exceeds 32 MiB before the last one. */
const LARGE_VALUES = 34;
const numbered = (parent: string, length: number) => Array.from({ length }, (_, at) => `${parent}/${at}`);

let rig: Rig;
let owner: ZooKeeper;

beforeAll(async () => {
  rig = await Rig.start();
  owner = await rig.client();
  for (const path of ['/app', '/app/small', '/app/large', '/app/lists']) await owner.create(path);
  await owner.create('/app/denied', 'x', { acl: [{ perms: Perms.write, scheme: 'world', id: 'anyone' }] });
  await Promise.all(numbered('/app/small', 100).map((path) => owner.create(path, path)));
  await Promise.all(
    numbered('/app/large', LARGE_VALUES).map((path) => owner.create(path, new Uint8Array(MIB - 200))),
  );
});

afterAll(() => rig.end());

/** Returns a client below /app, and the op codes and failures of the requests that its readers send. */
async function watched(options: ZooKeeperOptions = {}, connectString = rig.connectString) {
  const client = await rig.client(`${connectString}/app`, options);
  const send = vi.spyOn(client[LINK], 'send');
  // A loaded machine makes the reader probe with `exists`.
  const ops = () => send.mock.calls.map(([{ op }]) => op).filter((op) => op !== OpCode.exists);
  const failures = () => send.mock.settledResults.filter(({ type }) => type === 'rejected').length;
  return { client, ops, failures };
}

it('reads values and names in few requests below a chroot, with a result of its own for each refusal', async () => {
  const { client, ops } = await watched();
  const reader = new BulkReader(() => client);
  const paths = ['/gone', '/denied', ...numbered('/small', 100)];
  const [names, ...reads] = await Promise.all([reader.names('/'), ...paths.map((path) => reader.data(path))]);
  expect([...names].sort()).toEqual(['denied', 'large', 'lists', 'small']);
  expect(
    reads.map((read) => (typeof read === 'string' ? read : Buffer.from(read.data ?? []).toString())),
  ).toEqual(['NONODE', 'NOAUTH', ...numbered('/app/small', 100)]);
  expect(ops()).toEqual(Array(4).fill(OpCode.multiRead));
});

it('returns refusals of single reads as results, and rejects only the read of an invalid path', async () => {
  const { client } = await watched();
  const reader = new BulkReader(() => client);
  const reads = [reader.stat('/gone'), reader.children('/denied'), reader.acl('/gone'), reader.data('a')];
  expect(await Promise.allSettled(reads)).toMatchObject([
    { value: 'NONODE' },
    { value: 'NOAUTH' },
    { value: 'NONODE' },
    { reason: { codeName: 'BADARGUMENTS' } },
  ]);
});

it.each([
  [undefined, LARGE_VALUES],
  [4 * MIB, 8],
])('asks for no reply that is too long, with values of 1 MB and the limit %s', async (limit, count) => {
  const { client, failures } = await watched(limit === undefined ? {} : { maxReplyBytes: limit });
  const reader = new BulkReader(() => client);
  const reads = await Promise.all(numbered('/large', count).map((path) => reader.data(path)));
  expect(reads.map((read) => typeof read === 'object' && read.data?.length)).toEqual(
    Array(count).fill(MIB - 200),
  );
  expect(failures()).toBe(0);
});

it('sends no request that is longer than the limit', async () => {
  const { client, failures } = await watched({ maxRequestBytes: 2_000 });
  const reader = new BulkReader(() => client);
  const reads = await Promise.all(numbered(`/${'长'.repeat(200)}`, 20).map((path) => reader.data(path)));
  expect(reads).toEqual(Array(20).fill('NONODE'));
  expect(failures()).toBe(0);
});

it('reads lists singly, on the same connection, if together they are too long to receive', async () => {
  const parents = numbered('/lists', 2);
  for (const parent of parents) {
    await owner.create(`/app${parent}`);
    await Promise.all(numbered(`/app${parent}`, 3).map((path) => owner.create(path + 'x'.repeat(MIB / 2))));
  }
  const { client, ops } = await watched({ maxReplyBytes: 2.5 * MIB });
  const { state } = client;
  const reader = new BulkReader(() => client);
  const lists = await Promise.all(parents.map((path) => reader.names(path)));
  expect(lists.map(({ length }) => length)).toEqual([3, 3]);
  expect(ops()).toEqual([OpCode.multiRead, OpCode.getChildren2, OpCode.getChildren2]);
  expect(client.state).toBe(state);
});

it('counts each read of a batch with `beforeRead`, and says when that holds it back', async () => {
  let counted = 0;
  const { client } = await watched({ beforeRead: () => (++counted > 50 ? Promise.resolve() : undefined) });
  const reasons: (HoldBack | null)[] = [];
  const reader = new BulkReader(() => client, { onHoldBack: (reason) => reasons.push(reason) });
  await Promise.all(numbered('/small', 100).map((path) => reader.data(path)));
  expect(counted).toBe(100);
  expect(reasons).toContain('limit');
});

it('rejects all reads when it is cancelled, also those that the server does not answer', async () => {
  const relay = await rig.relay();
  const { client, ops } = await watched({}, relay.connectString);
  const cancel = new AbortController();
  const reader = new BulkReader(() => client, { signal: cancel.signal });
  relay.mute();
  const reads = Promise.allSettled(numbered('/small', 2_000).map((path) => reader.acl(path)));
  await expect.poll(ops).toHaveLength(512);
  cancel.abort('stop');
  expect(await reads).toEqual(Array(2_000).fill({ status: 'rejected', reason: 'stop' }));
  await expect(reader.data('/')).rejects.toBe('stop');
  expect(ops()).toHaveLength(512);
});

it('fails the reads of a lost connection, and reads on after the client has reconnected', async () => {
  const relay = await rig.relay();
  const { client } = await watched({}, relay.connectString);
  const reader = new BulkReader(() => client);
  const read = () => Promise.all(numbered('/small', 3).map((path) => reader.data(path)));
  await read();
  const lost = read();
  relay.cut();
  await expect(lost).rejects.toMatchObject({ codeName: 'CONNECTIONLOSS' });
  relay.heal();
  expect(await read()).toHaveLength(3);
});
