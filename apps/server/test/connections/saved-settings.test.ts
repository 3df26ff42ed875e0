import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { AlertsView, BackupsView, SaveScheduleResult } from '@vivarium/contract';
import { DAY_MS, HOUR_MS } from '@vivarium/timeline';
import { expect, it } from 'vitest';
import { writeBackup } from '../../../../packages/backups/test/written-backup.ts';
import { Desktop, SAVED, startStandalone, temporaryFolder } from './desktop.ts';

const keep = { allMs: 3 * DAY_MS, dailyMs: 0, weeklyMs: 14 * DAY_MS };

function backupsOf(desktop: Desktop, name: string) {
  const view = () => desktop.ask<BackupsView>(`/c/${name}/backups`);
  return {
    view,
    save: (schedule: unknown, confirmed: string[] = []) =>
      desktop.ask<SaveScheduleResult>(`/c/${name}/backups/schedule`, { schedule, confirmed }),
  };
}

it('keeps a backup schedule over a restart, exports it, and turns it off', async () => {
  const { address } = await startStandalone('a');
  const desktop = await Desktop.start(SAVED);
  const name = await desktop.add(address);
  const backups = backupsOf(desktop, name);
  expect(await backups.save({ when: '02:30 Asia/Shanghai', keep })).toEqual({ isSaved: true, expiring: [] });
  await expect.poll(backups.view).toMatchObject({ backups: [{ trigger: 'scheduled', state: 'verified' }] });
  await desktop.restart(SAVED);
  const schedule = { at: '02:30', timeZone: 'Asia/Shanghai' };
  expect(await backups.view()).toMatchObject({ configuredBy: 'page', schedule, retention: keep });
  expect((await desktop.saved())[0]?.yaml).toMatch(/backups:\s+at: 02:30 Asia\/Shanghai\s+keep: 3d,0d,14d/);
  const mistyped = { schedule: { when: '25:00', keep }, confirmed: [] };
  expect((await desktop.send(`/c/${name}/backups/schedule`, mistyped)).status).toBe(400);
  await backups.save(null);
  await desktop.restart(SAVED);
  expect(await backups.view()).toMatchObject({ schedule: null, retention: null });
});

it('saves a retention only after the backups that it deletes were confirmed', async () => {
  const { address } = await startStandalone('a');
  const desktop = await Desktop.start(SAVED);
  const name = await desktop.add(address);
  const backups = backupsOf(desktop, name);
  const { store } = await backups.view();
  for (const days of [1, 2, 3]) await writeBackup(store, { '/a': '' }, { atMs: Date.now() - days * DAY_MS });
  const [newest, pinned, oldest] = (await backups.view()).backups.map(({ id }) => id);
  await desktop.ask(`/c/${name}/backups/pin`, { id: pinned, isPinned: true });
  const schedule = { when: HOUR_MS, keep: { allMs: HOUR_MS, dailyMs: 0, weeklyMs: 0 } };
  expect(await backups.save(schedule, [oldest!])).toMatchObject({
    isSaved: false,
    expiring: [{ id: newest }, { id: oldest }],
  });
  expect(await backups.view()).toMatchObject({ schedule: null, backups: { length: 3 } });
  expect(await backups.save(schedule, [newest!, oldest!])).toMatchObject({ isSaved: true });
  await expect.poll(backups.view).toMatchObject({ running: null, backups: [{ trigger: 'scheduled' }, {}] });
  expect((await backups.view()).backups.at(-1)?.id).toBe(pinned);
});

it('neither saves a schedule nor applies a saved retention while a flag names the storage', async () => {
  const { address: connect } = await startStandalone('a');
  const desktop = await Desktop.start({ connect, name: 'a' });
  const backups = backupsOf(desktop, 'a');
  await backups.save({ when: HOUR_MS, keep });
  await desktop.restart({ connect, name: 'a', backups: { to: await temporaryFolder() } });
  expect(await backups.view()).toMatchObject({
    configuredBy: 'flags',
    schedule: { everyMs: HOUR_MS },
    retention: null,
  });
  const body = { schedule: { when: 2 * HOUR_MS, keep }, confirmed: [] };
  expect((await desktop.send('/c/a/backups/schedule', body)).status).toBe(400);
});

it('reads alerts from the data directory, except for the embedded ensemble, and survives a missing secret', async () => {
  const { address } = await startStandalone('a');
  const desktop = await Desktop.start(SAVED);
  const name = await desktop.add(address);
  const file = join(desktop.dataDir, 'alerts.yaml');
  const alerts = (of = name) => desktop.ask<AlertsView>(`/c/${of}/alerts`);
  expect(await alerts()).toMatchObject({ file, destinations: [] });
  await writeFile(
    file,
    `alerts: { to: [{ slack: { env: UNSET_CHAT_URL } }, { webhook: "http://${address}/" }] }`,
  );
  const printed: string[] = [];
  await desktop.restart({ size: { voters: 1, observers: 0 }, print: (line) => printed.push(line) });
  expect(printed).toContainEqual(
    expect.stringMatching(/UNSET_CHAT_URL is not set, so this destination is disabled/),
  );
  expect((await alerts()).destinations).toMatchObject([
    { reason: { code: 'badAddress' } },
    { kind: 'webhook', host: address },
  ]);
  expect((await alerts('local')).destinations).toEqual([]);
  const alertsFile = join(await temporaryFolder(), 'other.yaml');
  await writeFile(alertsFile, 'alerts: { to: [] }');
  await desktop.restart({ ...SAVED, alertsFile });
  expect(await alerts()).toMatchObject({ file: alertsFile, destinations: [] });
});
