// @module-tag ci
import { writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { AddEnsembleResult, BackupsView, HealthView } from '@vivarium/contract';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '@vivarium/timeline';
import { expect, it } from 'vitest';
import { writeBackup } from '../../../../packages/backups/test/written-backup.ts';
import { Desktop, formOf, SAVED, startStandalone } from './desktop.ts';

const keep = { allMs: 3 * DAY_MS, dailyMs: 0, weeklyMs: 0 };
/** A backup is due at once, and the next one cannot fall into the test. */
const when = `${new Date(Date.now() - 2 * HOUR_MS).toISOString().slice(11, 16)} UTC`;

const viewOf = (desktop: Desktop, name: string | null): Promise<BackupsView> =>
  desktop.ask(`/c/${name}/backups`);
const idsOf = ({ backups }: BackupsView): string[] => backups.map(({ id }) => id);

/** Waits until the newest backup is a scheduled one. */
async function scheduled(desktop: Desktop, name: string | null): Promise<BackupsView> {
  const view = () => viewOf(desktop, name);
  await expect.poll(view).toMatchObject({ running: null, backups: { 0: { trigger: 'scheduled' } } });
  return view();
}

async function schedule(desktop: Desktop, name: string): Promise<BackupsView> {
  await desktop.ask(`/c/${name}/backups/schedule`, { schedule: { when, keep }, confirmed: [] });
  return scheduled(desktop, name);
}

function edit(desktop: Desktop, name: string | null, servers: string, more = {}): Promise<AddEnsembleResult> {
  return desktop.ask('/server/ensembles/edit', { ...formOf(servers), name, keep: [], ...more });
}

it.each(['chroot', 'ensemble'])(
  'asks before an edit leads to another %s, keeps the schedule, and lists the backups again after the return',
  async (change) => {
    const { address } = await startStandalone('shop');
    const elsewhere = change === 'chroot' ? `${address}/shop` : (await startStandalone('shop')).address;
    const desktop = await Desktop.start(SAVED);
    const name = await desktop.add(address);
    const first = await schedule(desktop, name);
    expect((await edit(desktop, name, address, { login: 'ada:secret' })).name).toBe(name);
    expect(await edit(desktop, name, elsewhere)).toMatchObject({
      name: null,
      refusal: { kind: 'otherTree', backups: { hasSchedule: true, count: 1, store: first.store } },
    });
    expect(await desktop.saved()).toMatchObject([{ name, connect: address }]);

    const moved = await edit(desktop, name, elsewhere, { isOtherTreeConfirmed: true });
    const second = await scheduled(desktop, moved.name);
    expect(second).toMatchObject({ schedule: { at: when.slice(0, 5) }, retention: keep });
    expect(idsOf(second)).not.toContain(idsOf(first)[0]);

    const back = await edit(desktop, moved.name, address, { isOtherTreeConfirmed: true });
    const third = await viewOf(desktop, back.name);
    expect([idsOf(third), third.retention]).toEqual([idsOf(first), keep]);
    expect(idsOf(await viewOf(desktop, await desktop.add(elsewhere)))).toEqual(idsOf(second));
  },
);

it('pins the earlier backups that the retention of a returning connection would delete', async () => {
  const { address } = await startStandalone('shop');
  const desktop = await Desktop.start(SAVED);
  const removed = await desktop.add(address);
  const { store } = await viewOf(desktop, removed);
  const aged = (days: number) => writeBackup(store, { '/shop': '' }, { atMs: Date.now() - days * DAY_MS });
  const [recent, old] = [await aged(1), await aged(40)];
  await desktop.ask('/server/ensembles/remove', { name: removed });
  const name = await desktop.add(`${address}/shop`);
  await schedule(desktop, name);
  const back = await edit(desktop, name, address, { isOtherTreeConfirmed: true });
  expect((await scheduled(desktop, back.name)).backups.slice(1)).toMatchObject([
    { id: recent, isPinned: false },
    { id: old, isPinned: true },
  ]);
});

it('lists the backups of a removed connection for its tree only, and takes none from a saved one', async () => {
  const server = await startStandalone('shop');
  const { address } = server;
  const desktop = await Desktop.start(SAVED);
  const remove = (name: string) => desktop.ask('/server/ensembles/remove', { name });
  const name = await desktop.add(address);
  const ids = idsOf(await schedule(desktop, name));
  const twin = await desktop.add(address);
  expect(idsOf(await viewOf(desktop, twin))).toEqual([]);
  for (const each of [name, twin]) await remove(each);

  const again = await desktop.add(address);
  const view = await viewOf(desktop, again);
  expect([idsOf(view), view.schedule]).toEqual([ids, null]);
  await remove(again);
  await desktop.restart({ connect: address, name: 'flags' });
  expect(idsOf(await viewOf(desktop, 'flags'))).toEqual(ids);
  expect(idsOf(await viewOf(desktop, await desktop.add(address, { title: 'twin' })))).toEqual([]);
  await remove('twin');

  await desktop.restart(SAVED);
  await server.stop();
  await startStandalone('shop', server.port);
  expect(idsOf(await viewOf(desktop, await desktop.add(address)))).toEqual([]);
});

it('keeps the schedule when another ensemble is accepted at the same address', async () => {
  const server = await startStandalone('shop');
  const desktop = await Desktop.start(SAVED);
  const name = await desktop.add(server.address);
  await schedule(desktop, name);
  await server.stop();
  await startStandalone('other', server.port);
  await desktop.restart(SAVED);
  await expect.poll(() => desktop.ask(`/c/${name}/guard`)).toHaveProperty('doubt');
  await desktop.ask(`/c/${name}/guard`, { action: 'accept', ensemble: 'new' });
  const next = String((await desktop.saved())[0]?.name);
  await desktop.connected(next);
  expect(await scheduled(desktop, next)).toMatchObject({ retention: keep, backups: { length: 1 } });
});

it('rejects an invalid retention in the form, and deletes nothing under one that is already saved', async () => {
  const { address } = await startStandalone('shop');
  const desktop = await Desktop.start(SAVED);
  const name = await desktop.add(address);
  const short = { allMs: 59 * MINUTE_MS, dailyMs: 0, weeklyMs: 0 };
  const body = { schedule: { when, keep: short }, confirmed: [] };
  const answer = await desktop.send(`/c/${name}/backups/schedule`, body);
  expect([answer.status, answer.json()]).toMatchObject([400, { code: 'BAD_RETENTION' }]);

  const { store } = await viewOf(desktop, name);
  const old = await writeBackup(store, { '/shop': '' }, { atMs: Date.now() - 40 * DAY_MS });
  const saved = { version: 1, everyMs: DAY_MS, at: null, keep: short };
  await writeFile(join(dirname(store), 'backup-schedule.json'), JSON.stringify(saved));
  await desktop.restart(SAVED);
  const view = await scheduled(desktop, name);
  expect(view).toMatchObject({ retention: null, retentionProblem: { title: { en: 'Invalid retention' } } });
  expect(view.backups.at(-1)).toMatchObject({ id: old, keptUntilMs: null });
  const findings = async () => (await desktop.ask<HealthView>(`/c/${name}/health`)).findings;
  await expect
    .poll(async () => (await findings()).map(({ text }) => text.en))
    .toContain('The backup retention is invalid');

  const corrected = { schedule: { when, keep: { ...short, allMs: 90 * MINUTE_MS } }, confirmed: idsOf(view) };
  await desktop.ask(`/c/${name}/backups/schedule`, corrected);
  expect(await viewOf(desktop, name)).not.toHaveProperty('retentionProblem');
  expect((await desktop.saved())[0]?.yaml).toContain('keep: 90min,0d,0d');
});
