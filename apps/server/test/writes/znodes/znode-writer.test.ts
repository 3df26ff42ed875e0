import { createHash } from 'node:crypto';
import { ZooKeeper } from '@vivarium/client';
import type { AuditPage, Fault, NodeView, SetResult, UndoResult, UndoView } from '@vivarium/contract';
import { digestIdOf, OpCode } from '@vivarium/jute';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { ZnodeReader } from '../../../src/tree/znode-reader.ts';
import { Asker } from '../../asker.ts';
import { startTestDashboard, type TestDashboard } from '../../dashboard.ts';
import type { Sent } from '../../send.ts';
import { beforeNth, type OnRequest } from '../../slow-link.ts';

let page: TestDashboard;
let readers: ZnodeReader[];
let asker: Asker;
let other: ZooKeeper;
let onRequest: OnRequest | undefined;
/** The znode of the running test. Its version is 2 and its ACL's is 1, so that they cannot be confused. */
let path: string;
let tests = 0;

const base64 = (text: string) => Buffer.from(text).toString('base64');
const sha256 = (text: string) => createHash('sha256').update(text).digest('hex');
const aclOf = (perms: number) => [{ scheme: 'world', id: 'anyone', perms }];
/** The client sends `create2` only if it knows that the server supports it. */
const CREATES: number[] = [OpCode.create, OpCode.create2];
const [OLD_ACL, MY_ACL, THEIR_ACL] = [aclOf(23), aclOf(27), aclOf(19)];
const read = async () => (await asker.get(`/api/tree/node?path=${path}`)).json<NodeView>();
const undo = (write: Sent) => asker.post('/api/undo', { id: write.json<SetResult>().undo?.id });
const create = (body: object) => asker.post('/api/tree/create', { data: '', kind: 'persistent', ...body });

const save = ({ stat: { version, czxid } }: NodeView, value: object = { data: base64('mine') }) =>
  asker.post('/api/tree/set', { path, version, czxid, ...value });
const remove = ({ stat: { version, czxid } }: NodeView) =>
  asker.post('/api/tree/delete', { path, version, czxid });
const setAcl = ({ stat: { aversion, czxid } }: NodeView) =>
  asker.post('/api/tree/acl', { path, aversion, czxid, acl: MY_ACL });
const theirData = () => other.setData(path, 'theirs');
const theirAcl = () => other.setACL(path, THEIR_ACL);

async function createOld(): Promise<void> {
  await Promise.all([
    other.create(path, ''),
    other.setData(path, 'older'),
    other.setData(path, 'old'),
    other.setACL(path, OLD_ACL),
  ]);
}

/** Returns the znode as another client finds it; null if there is none. */
async function stored() {
  if ((await other.exists(path)) === null) return null;
  const [{ data }, { acl }] = await Promise.all([other.getData(path), other.getACL(path)]);
  return { data: data && Buffer.from(data).toString(), acl };
}

beforeAll(async () => {
  const masked = vi.spyOn(ZnodeReader.prototype, 'masked');
  page = await startTestDashboard({ onRequest: async (request) => onRequest?.(request) });
  readers = [...masked.mock.contexts] as ZnodeReader[];
  asker = await Asker.enter(page);
  other = new ZooKeeper(page.member);
  await other.connect();
});
beforeEach(async () => {
  onRequest = undefined;
  tests += 1;
  path = `/node-${tests}`;
  await createOld();
});
afterEach(() => void vi.restoreAllMocks());
afterAll(async () => {
  await other.close();
  await page.close();
});

const OLD = { data: 'old', acl: OLD_ACL };

describe.each([
  { op: 'setData', write: save, rival: theirData, mine: { ...OLD, data: 'mine' } },
  { op: 'delete', write: remove, rival: theirData, mine: null },
  { op: 'setACL', write: setAcl, rival: theirAcl, mine: { ...OLD, acl: MY_ACL } },
] as const)('a $op from the page', ({ op, write, rival, mine }) => {
  it.each(['before the request', 'after the dashboard has checked the version'])(
    'does not overwrite a change that another client made %s',
    async (when) => {
      const seen = await read();
      let theirs: unknown;
      const change = async () => {
        await rival();
        theirs = await stored();
      };
      if (when === 'before the request') await change();
      else onRequest = beforeNth(OpCode[op], 1, change);
      const fault = (await write(seen)).json<Fault>();
      expect(await stored()).toEqual(theirs);
      expect(fault).toMatchObject({ code: 'BADVERSION', current: { stat: (await read()).stat } });
    },
  );

  it('does not touch a znode that was created again and has the same versions', async () => {
    const seen = await read();
    await other.delete(path);
    await createOld();
    expect((await write(seen)).json<Fault>().code).toBe('RECREATED');
    expect(await stored()).toEqual(OLD);
  });

  it('can be undone once, and so can its undo', async () => {
    const written = await write(await read());
    expect(await stored()).toEqual(mine);
    const undone = await undo(written);
    expect(await stored()).toEqual(OLD);
    await undo(undone);
    expect((await undo(written)).json<Fault>().code).toBe('NOT_UNDOABLE');
    expect(await stored()).toEqual(mine);
  });

  it('is not undone over a later change', async () => {
    const written = await write(await read());
    await (mine === null ? other.create(path, 'theirs') : rival());
    const theirs = await stored();
    expect((await undo(written)).status).toBe(409);
    expect(await stored()).toEqual(theirs);
  });
});

describe('a save from the page', () => {
  it.each([
    [null, ''],
    ['', null],
    ['配置\r\n', ' é\n'],
  ])('replaces %j with exactly %j, and its undo restores it', async (before, after) => {
    await other.setData(path, before);
    const saved = await save(await read(), { data: base64(after ?? ''), isNull: after === null });
    expect((await stored())?.data).toBe(after);
    await undo(saved);
    expect((await stored())?.data).toBe(before);
  });

  it('sends only two reads before its write', async () => {
    const sent: number[][] = [[], [], []];
    for (const [index, ops] of sent.entries()) {
      const seen = await read();
      onRequest = async (request) => {
        if (request.includes(path) && ops.length < 3) ops.push(request.readInt32BE(4));
      };
      await save(seen, { data: base64(`mine ${index}`) });
    }
    // The dashboard's own read of the new znode can fall into one of the saves.
    expect(sent).toContainEqual([OpCode.getData, OpCode.getACL, OpCode.setData]);
  });

  it('is audited with its version and the hashes of both values', async () => {
    await save(await read());
    expect((await asker.get(`/api/audit?path=${path}`)).json<AuditPage>().records).toMatchObject([
      { op: 'setData', expectsVersion: 2, oldSha256: sha256('old'), newSha256: sha256('mine') },
    ]);
  });

  it('can be undone if it was applied but its reply was lost', async () => {
    onRequest = beforeNth(OpCode.setData, 1, async () => {
      await other.setData(path, 'mine');
      throw new Error('cut the connection');
    });
    expect((await save(await read())).json<Fault>().code).toBe('UNKNOWN_OUTCOME');
    await expect.poll(read).toMatchObject({ data: base64('mine') });
    const [record] = (await asker.get(`/api/audit?path=${path}`)).json<AuditPage>().records;
    const undone = await asker.post('/api/undo', { id: `w${record?.seq}` });
    await asker.until(undone.json<{ job: string }>().job);
    expect(await stored()).toEqual(OLD);
  });

  it('reports a refusal by the ACL as such, and not as a conflict', async () => {
    await other.setACL(path, aclOf(1));
    expect((await save(await read())).json<Fault>().code).toBe('NOAUTH');
  });
});

describe('the undo of a delete from the page', () => {
  it('creates a TTL node again as one, and without data if it had none', async () => {
    await other.setData(path, null);
    const seen = await read();
    // Only a replica knows a znode's kind, and a standalone server feeds none.
    const made = { kind: 'ttl', ttlMs: 60_000, isKnown: true, owner: 0n } as const;
    for (const reader of readers) vi.spyOn(reader, 'kindOf').mockResolvedValue(made);
    const sent = vi.spyOn(ZooKeeper.prototype, 'create');
    await undo(await remove(seen));
    expect(sent).toHaveBeenCalledWith(path, null, { mode: 'persistentWithTTL', ttlMs: 60_000, acl: OLD_ACL });
  });

  it('does not let the znode give out a sequence number twice', async () => {
    await other.setACL(path, aclOf(31));
    const next = async () => (await other.create(`${path}/n-`, '', 'persistentSequential')).path;
    await other.delete(await next());
    const undone = await undo(await remove(await read()));
    await asker.until(undone.json<UndoResult>().job ?? '');
    expect(await next()).toBe(`${path}/n-0000000001`);
  });

  it('names a parent that is missing by now', async () => {
    const parent = path;
    await other.setACL(parent, aclOf(31));
    path = (await other.create(`${parent}/child`)).path;
    await other.create(`${parent}/sibling`);
    const { undo: offer } = (await remove(await read())).json<SetResult>();
    await other.multi().delete(`${parent}/sibling`).delete(parent).commit();
    expect((await asker.get(`/api/undo?id=${offer?.id}`)).json<UndoView>().restoredParents).toEqual([parent]);
  });

  it('is not offered if the server hides a hash in the ACL', async () => {
    await other.setACL(path, [...aclOf(15), { scheme: 'digest', id: digestIdOf('ada:pw'), perms: 31 }]);
    expect((await remove(await read())).json()).toEqual({ path });
  });
});

describe('a create from the page', () => {
  it('makes missing parents only if asked, with its ACL and without its data', async () => {
    const body = { path: `${path}/a/b/c`, data: base64('mine'), acl: OLD_ACL };
    expect((await create(body)).json<Fault>().code).toBe('NONODE');
    await create({ ...body, parents: true });
    for (const [name, data] of Object.entries({ a: '', b: '', c: 'mine' })) {
      path += `/${name}`;
      expect(await stored()).toEqual({ data, acl: OLD_ACL });
    }
  });

  it('creates a container as one', async () => {
    const sent = vi.spyOn(ZooKeeper.prototype, 'create');
    await create({ path: `${path}/a`, kind: 'container' });
    expect(sent).toHaveBeenCalledWith(`${path}/a`, expect.anything(), { mode: 'container', acl: OLD_ACL });
  });

  it('makes more parents than fit into one batch', async () => {
    expect((await create({ path: path + '/a'.repeat(66), parents: true })).status).toBe(200);
  });

  it('goes on if another client creates a missing parent first', async () => {
    onRequest = async (request) => {
      if (!CREATES.includes(request.readInt32BE(4))) return;
      onRequest = undefined;
      await other.create(`${path}/a`);
    };
    expect((await create({ path: `${path}/a/b`, parents: true })).status).toBe(200);
  });

  it.each([
    ['a path of 513 levels', { path: '/a'.repeat(513) }, 'TOO_LARGE'],
    ['a path of more than 8 KiB', { path: `/${'配'.repeat(2_731)}` }, 'TOO_LARGE'],
    ['data that the server would not accept', { data: base64('x'.repeat(1_048_550)) }, 'TOO_LARGE'],
    ['a TTL for a persistent znode', { ttlMs: 1_000 }, 'BAD_REQUEST'],
  ])('is refused with %s', async (_, body, code) => {
    expect((await create({ path: `${path}/a`, ...body })).json<Fault>().code).toBe(code);
  });

  it('is not undone after a lost reply if the znode is another client’s', async () => {
    path += '/a';
    onRequest = async (request) => {
      if (CREATES.includes(request.readInt32BE(4))) throw new Error('cut the connection');
    };
    expect((await create({ path, data: base64('mine') })).json<Fault>().code).toBe('UNKNOWN_OUTCOME');
    await other.create(path, 'theirs');
    await expect.poll(read).toMatchObject({ data: base64('theirs') });
    const [record] = (await asker.get(`/api/audit?path=${path}`)).json<AuditPage>().records;
    expect((await asker.post('/api/undo', { id: record?.undo })).json<Fault>().code).toBe('NOT_UNDOABLE');
    expect((await stored())?.data).toBe('theirs');
  });

  it('is undone by deleting its own sequential znode, also if another client took the next number', async () => {
    await other.setACL(path, aclOf(31));
    const prefix = `${path}/n-`;
    onRequest = async (request) => {
      if (CREATES.includes(request.readInt32BE(4)))
        await other.create(prefix, '', { mode: 'persistentSequential' });
    };
    const made = await create({ path: prefix, kind: 'persistent-sequential' });
    expect(made.json()).toMatchObject({ path: `${prefix}0000000001` });
    await undo(made);
    expect((await other.getChildren(path)).children).toEqual(['n-0000000000']);
  });
});
