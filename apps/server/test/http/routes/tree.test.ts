import { ZooKeeper } from '@vivarium/client';
import {
  type AccessView,
  type ChildrenPage,
  CREATE_KINDS,
  type CreateResult,
  type Fault,
  FOUND_NODES_MAX,
  type FoundNodes,
  LISTING_PAGE,
  type ListingResult,
  type ListingRows,
  type ListingView,
  type NodeView,
  PAGE_ROWS,
  type SetResult,
} from '@vivarium/contract';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { firstBrokenLine } from '../../../src/storage/audit/audit-log.ts';
import { auditText } from '../../audit-text.ts';
import { enter, startTestDashboard, type TestDashboard } from '../../dashboard.ts';
import { send } from '../../send.ts';

let page: TestDashboard;
let other: ZooKeeper;
let headers: Record<string, string>;

const get = (path: string) => send(`${page.base}${path}`, { headers });
const post = (route: string, body: unknown) =>
  send(`${page.base}/api/tree/${route}`, { method: 'POST', headers, body });
const node = async (path: string) =>
  (await get(`/api/tree/node?path=${encodeURIComponent(path)}`)).json<NodeView>();
const base64 = (text: string) => Buffer.from(text).toString('base64');

beforeAll(async () => {
  page = await startTestDashboard();
  headers = { cookie: await enter(page), origin: page.base };
  other = new ZooKeeper(page.member);
  await other.connect();
});
afterAll(async () => {
  await other.close();
  await page.close();
});

describe('reading znodes', () => {
  it('returns data, stat and ACL as another client wrote them', async () => {
    const { stat } = await other.create('/read', 'some data');
    const read = await node('/read');
    expect(Buffer.from(read.data, 'base64').toString()).toBe('some data');
    expect(read.stat.czxid).toBe(`0x${stat.czxid.toString(16)}`);
    expect(read.stat.dataLength).toBe(9);
    expect(read.acl).toEqual([{ scheme: 'world', id: 'anyone', perms: 31 }]);
  });

  it.each([
    '/dubbo%3A%2F%2F10.0.0.1%3A20880',
    '/a?b=c&d#e+f g',
    '/中文',
    '/__proto__',
    '/constructor',
    '/100%',
    '/<img src=x onerror=alert(1)>',
  ])('finds %s under exactly this path', async (path) => {
    await other.create(path, path);
    const read = await node(path);
    expect([read.path, Buffer.from(read.data, 'base64').toString()]).toEqual([path, path]);
    const list = (await get('/api/tree/children?path=/')).json<ChildrenPage>();
    expect(list.rows.map((row) => row.name)).toContain(path.slice(1));
  });

  it('returns the stat and the ACL of a node whose data may not be read', async () => {
    const acl = [
      { scheme: 'world', id: 'anyone', perms: 16 },
      { scheme: 'digest', id: 'owner:AAAAAAAAAAAAAAAAAAAAAAAAAAA=', perms: 1 },
    ];
    await other.create('/closed', 'seven', { acl });
    expect((await get('/api/tree/node?path=/closed')).json<Fault>().code).toBe('NOAUTH');
    const told = (await get('/api/tree/access?path=/closed')).json<AccessView>();
    expect(told.acl.map(({ scheme }) => scheme)).toEqual(['world', 'digest']);
    // The stat may be missing, because only some server versions return it to a client without read permission.
    expect([told.aclFault, told.stat?.dataLength ?? 5]).toEqual([null, 5]);
    expect((await get('/api/tree/access?path=/not-here')).json<Fault>().code).toBe('NONODE');
    await other.create('/closed-list', 'x', { acl: acl.slice(1) });
    const less = (await get('/api/tree/access?path=/closed-list')).json<AccessView>();
    expect([less.acl, less.aclFault]).toEqual([[], 'NOAUTH']);
  });

  it('sorts one page of children by time, without a replica', async () => {
    for (const path of ['/timed', '/timed/b', '/timed/c', '/timed/a']) await other.create(path);
    await other.setData('/timed/c', 'later');
    const names = async (order: string): Promise<string> => {
      const { rows } = (await get(`/api/tree/children?path=/timed&order=${order}`)).json<ChildrenPage>();
      return rows.map(({ name }) => name).join('');
    };
    const orders = ['name', 'ctime', 'ctime&descending=true', 'mtime&descending=true'];
    expect(await Promise.all(orders.map(names))).toEqual(['abc', 'bca', 'acb', 'cab']);
  });

  it('returns children in sorted pages, without gaps or repeats', async () => {
    await other.create('/wide');
    const names = Array.from({ length: PAGE_ROWS + 7 }, (_, index) => `n${String(index).padStart(5, '0')}`);
    await Promise.all(names.map((name) => other.create(`/wide/${name}`)));
    const first = (await get('/api/tree/children?path=/wide')).json<ChildrenPage>();
    expect([first.rows.length, first.total, first.more]).toEqual([PAGE_ROWS, names.length, true]);
    const after = first.rows.at(-1)?.name ?? '';
    const second = (await get(`/api/tree/children?path=/wide&after=${after}`)).json<ChildrenPage>();
    expect(second.more).toBe(false);
    expect([...first.rows, ...second.rows].map((row) => row.name)).toEqual(names);
    expect(first.rows[0]?.stat?.numChildren).toBe(0);
  });

  it('adds the first page of rows to a listing on request', async () => {
    await other.multi().create('/small').create('/small/a', 'one').create('/small/b').commit();
    const address = '/api/children/listing?path=/small&few=true';
    const { id, firstRows } = (await get(`${address}&withRows=true`)).json<ListingResult>();
    expect(firstRows?.rows.map(({ name }) => name)).toEqual(['a', 'b']);
    expect(firstRows).toEqual((await get(`/api/children/rows?listing=${id}`)).json());
    expect((await get(address)).json()).not.toHaveProperty('firstRows');
  });

  it('returns the rows of a listing in pages, in both directions, without gaps or repeats', async () => {
    const names = Array.from({ length: LISTING_PAGE + 2 }, (_, index) => `n${index}`);
    const multi = other.multi().create('/listed');
    for (const name of names) multi.create(`/listed/${name}`);
    await multi.commit();
    const { id } = (await get('/api/children/listing?path=/listed&few=true')).json<ListingView>();
    for (const [order, sorted] of [
      ['', names],
      ['&descending=true', names.toReversed()],
    ] as const)
      for (const from of [0, LISTING_PAGE, names.length]) {
        const answer = await get(
          `/api/children/rows?listing=${id}${order}${from > 0 ? `&from=${from}` : ''}`,
        );
        const { rows, matches } = answer.json<ListingRows>();
        expect(rows.map(({ name }) => name)).toEqual(sorted.slice(from, from + LISTING_PAGE));
        expect(matches).toBe(names.length);
      }
  });

  it('returns the lists of several znodes and of their children, down to the requested depth', async () => {
    for (const path of ['/l1', '/l1/a', '/l1/a/b', '/l1/a/b/c', '/l1/leaf', '/l2']) await other.create(path);
    const { pages } = (await post('lists', { paths: ['/l1', '/l2'], depth: 1 })).json<{
      pages: ChildrenPage[];
    }>();
    expect(pages.map(({ path, rows }) => [path, ...rows.map(({ name }) => name)].join(' ')).sort()).toEqual([
      '/l1 a leaf',
      '/l1/a b',
      '/l2',
    ]);
  });

  it('returns the error code, its meaning and the next step if it fails', async () => {
    const answer = await get('/api/tree/node?path=/absent');
    const fault = answer.json<Fault>();
    expect([answer.status, fault.code]).toEqual([404, 'NONODE']);
    expect(fault.meaning.length * fault.next.length).toBeGreaterThan(0);
    await other.create('/secret', 's', { acl: [{ scheme: 'world', id: 'anyone', perms: 8 }] });
    const denied = await get('/api/tree/node?path=/secret');
    expect([denied.status, denied.json<Fault>().code]).toEqual([403, 'NOAUTH']);
    const invalid = await post('create', { path: '/..', data: '', kind: 'persistent' });
    expect([invalid.status, invalid.json<Fault>().code]).toEqual([400, 'BADARGUMENTS']);
    expect((await get('/api/tree/node?path=/&more=1')).json<Fault>().code).toBe('BAD_REQUEST');
  });

  it.each([
    [{ guard: { isFinal: true } }, 'body.guard.isFinal is not a known field: remove it'],
    [{ path: 7 }, 'body.path must be string'],
    [{ data: undefined }, "body must have required property 'data'"],
    [{ kind: 'eternal' }, 'body.kind is none of the allowed values'],
  ])('name the invalid field of %j', async (fields, about) => {
    const answer = await post('create', { path: '/invalid', data: '', kind: 'persistent', ...fields });
    expect(answer.json()).toMatchObject({ code: 'BAD_REQUEST', about });
  });
});

describe('writing znodes', () => {
  it('creates every kind of node', async () => {
    await other.create('/kinds');
    for (const kind of CREATE_KINDS) {
      const ttl = kind.startsWith('ttl') ? { ttlMs: 60_000 } : {};
      const answer = await post('create', { path: `/kinds/${kind}`, data: base64(kind), kind, ...ttl });
      expect([kind, answer.status]).toEqual([kind, 200]);
      const { path } = answer.json<CreateResult>();
      expect(path).toMatch(kind.endsWith('sequential') ? /\d{10}$/ : new RegExp(`/${kind}$`));
      const made = await other.getData(path);
      expect(Buffer.from(made.data ?? []).toString()).toBe(kind);
      expect(made.stat.ephemeralOwner !== 0n).toBe(kind.startsWith('ephemeral'));
    }
  });

  it('sets data at the version that was read', async () => {
    await other.create('/set', 'one');
    const { stat } = await node('/set');
    const body = { path: '/set', data: base64('two'), version: stat.version, czxid: stat.czxid };
    const answer = await post('set', body);
    expect([answer.status, answer.json<SetResult>().stat.version]).toEqual([200, 1]);
    expect(Buffer.from((await other.getData('/set')).data ?? []).toString()).toBe('two');
  });

  it('refuses to set data at an older version, and returns the current node', async () => {
    await other.create('/conflict', 'one');
    const { stat } = await node('/conflict');
    await other.setData('/conflict', 'theirs');
    const body = { path: '/conflict', data: base64('mine'), version: stat.version, czxid: stat.czxid };
    const answer = await post('set', body);
    const fault = answer.json<Fault>();
    expect([answer.status, fault.code, fault.current?.stat.version]).toEqual([409, 'BADVERSION', 1]);
    expect(Buffer.from(fault.current?.data ?? '', 'base64').toString()).toBe('theirs');
    expect(Buffer.from((await other.getData('/conflict')).data ?? []).toString()).toBe('theirs');
  });

  it('refuses a node that was recreated since it was read, even at the same version', async () => {
    await other.create('/anew', 'first');
    const { stat } = await node('/anew');
    await other.delete('/anew');
    await other.create('/anew', 'second');
    const seen = { path: '/anew', version: stat.version, czxid: stat.czxid };
    expect((await post('set', { ...seen, data: base64('mine') })).json<Fault>().code).toBe('RECREATED');
    expect((await post('delete', seen)).json<Fault>().code).toBe('RECREATED');
    expect(Buffer.from((await other.getData('/anew')).data ?? []).toString()).toBe('second');
  });

  it('deletes only at the version that was read, and only without children', async () => {
    await other.create('/gone', 'x');
    await other.create('/gone/child');
    const { stat } = await node('/gone');
    const seen = { path: '/gone', version: stat.version, czxid: stat.czxid };
    expect((await post('delete', seen)).json<Fault>().code).toBe('NOTEMPTY');
    await other.delete('/gone/child');
    expect((await post('delete', { ...seen, version: 5 })).json<Fault>().code).toBe('BADVERSION');
    expect((await post('delete', seen)).status).toBe(200);
    expect(await other.exists('/gone')).toBeNull();
  });

  it('accepts one megabyte of data and refuses more', async () => {
    await other.create('/large');
    const { stat } = await node('/large');
    const body = { path: '/large', version: 0, czxid: stat.czxid };
    const fits = Buffer.alloc(1_000_000, 7).toString('base64');
    expect((await post('set', { ...body, data: fits })).status).toBe(200);
    const answer = await post('set', {
      ...body,
      version: 1,
      data: Buffer.alloc(1_100_000).toString('base64'),
    });
    expect([answer.status, answer.json<Fault>().code]).toEqual([413, 'TOO_LARGE']);
  });

  it('stores a record of every write before its outcome, in an intact chain', async () => {
    const text = await auditText(page.dataDir);
    expect(firstBrokenLine(text)).toBeNull();
    const records = text
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line) as Record<string, unknown>);
    const written = records.filter((record) => record.kind === 'write' && record.path === '/set');
    expect(written).toMatchObject([
      { op: 'setData', expectsVersion: 0, who: expect.stringMatching(/^page-\d+$/), from: '127.0.0.1' },
    ]);
    const ended = records.filter((record) => record.kind === 'outcome' && record.of === written[0]?.seq);
    expect(ended).toMatchObject([{ outcome: 'ok' }]);
    expect(text).not.toContain('theirs');
  });
});

describe('finding znodes by a part of their name', () => {
  const find = async (name: string) => (await post('find', { name })).json<FoundNodes>();

  beforeAll(async () => {
    for (const path of ['/find', '/find/my-Orders', '/find/reorders', '/find/orders', '/find/orders/a'])
      await other.create(path);
    await other.create('/find/orders-2026');
    await other.create('/unlisted', '', { acl: [{ scheme: 'world', id: 'anyone', perms: 8 }] });
    for (let n = 0; n <= FOUND_NODES_MAX; n++) await other.create(`/find/plenty-${n}`);
  });

  it('returns whole names first, then beginnings, whatever the letter case', async () => {
    expect(await find('ORDERS')).toEqual({
      paths: ['/find/orders', '/find/orders-2026', '/find/my-Orders', '/find/reorders'],
      isComplete: false,
    });
  });

  const findBelow = async (under: string, name: string) =>
    (await post('find', { name, under })).json<FoundNodes>();

  it('calls an empty result complete only if no ACL hides a part of the tree', async () => {
    expect(await findBelow('/find', 'no such name')).toEqual({ paths: [], isComplete: true });
    expect(await find('no such name')).toEqual({ paths: [], isComplete: false });
  });

  it('says if there are more than it returns', async () => {
    const { paths, isComplete } = await findBelow('/find', 'plenty');
    expect([paths.length, isComplete]).toEqual([FOUND_NODES_MAX, false]);
  });
});
