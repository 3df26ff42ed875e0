import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { Author } from '../../../src/base/author.ts';
import { MaintenanceStore } from '../../../src/health/maintenance/maintenance-store.ts';
import { resolveMember } from '../../../src/health/maintenance/resolve-member.ts';

const ANN: Author = { who: 'ann', rights: [], from: '::1' };
const HOUR = { reason: ' upgrade ', forMs: 3_600_000 };
const MEMBERS = [
  { name: 'zk1:2181', address: '10.0.0.1:2181', server: 1 },
  { name: 'zk2:2181', address: 'zk2:2181', server: 2 },
  { name: 'zk2:2182', address: 'zk2:2182', server: null },
];

async function openStore() {
  const dir = await mkdtemp(join(tmpdir(), 'vivarium-maintenance-'));
  onTestFinished(() => rm(dir, { recursive: true }));
  const world = { nowMs: 1_000, members: MEMBERS };
  const audit = { beginControl: vi.fn(async () => 1), end: async () => undefined };
  const deps = { dir, audit, name: 'prod', connection: () => 'prod', wallMs: () => world.nowMs };
  const open = () => MaintenanceStore.open({ ...deps, members: () => world.members });
  return { store: await open(), open, world, audit };
}

it('replaces only the active window of the same member', async () => {
  const { store, open, world } = await openStore();
  const first = await store.start({ ...HOUR, member: '1' }, ANN);
  const whole = await store.start(HOUR, ANN);
  world.nowMs = 9_000;
  const second = await store.start({ ...HOUR, member: 'zk1' }, ANN);
  expect(second).toMatchObject({ member: 'zk1:2181', reason: 'upgrade', untilMs: 3_609_000 });
  expect((await open()).list()).toEqual({
    active: [second, whole],
    ended: [{ ...first, untilMs: 9_000, endedBy: 'ann' }],
  });
});

it('lists and ends the window of a member that has left, and keeps it ended if the clock is set back', async () => {
  const { store, world } = await openStore();
  const { id } = await store.start({ ...HOUR, member: '2' }, ANN);
  Object.assign(world, { members: [], nowMs: 9_000 });
  expect(store.active).toMatchObject([{ id }]);
  await store.end({ member: 'zk2:2181' }, ANN);
  world.nowMs = 2_000;
  expect(store.active).toEqual([]);
  await expect(store.end({ id }, ANN)).rejects.toThrow('NOT_FOUND');
});

it('starts no window that cannot be audited', async () => {
  const { store, open, audit } = await openStore();
  audit.beginControl.mockRejectedValueOnce(new Error('disk full'));
  await expect(store.start(HOUR, ANN)).rejects.toThrow('disk full');
  expect([store.windows, (await open()).windows]).toEqual([[], []]);
});

it.each(['zk1:2181', '10.0.0.1:2181', '10.0.0.1', 'zk1', '1'])('finds a member by %s', (given) => {
  expect(resolveMember(given, MEMBERS)).toBe(MEMBERS[0]);
});

it.each([
  { name: 'zk-0.hs.shop.svc.cluster.local:2181', address: '127.0.0.1:40001' },
  { name: 'zk-0.hs:2181', address: 'zk-0.hs.shop.svc:2181' },
])('finds $name by the pod name that status prints', (pod) => {
  const member = { ...pod, server: 4 };
  expect(resolveMember('zk-0', [...MEMBERS, member])).toBe(member);
});

it.each([
  ['zk2', 'zk2 matches several members: use one of zk2:2181, zk2:2182'],
  ['null', 'null is not a member: use one of zk1:2181, zk2:2181, zk2:2182'],
])('rejects %s as a member, and names the choices', (given, about) => {
  expect(() => resolveMember(given, MEMBERS)).toThrow(
    expect.objectContaining({ fault: expect.objectContaining({ about }) }),
  );
});
