import { expect } from '@playwright/test';
import type { FailoverSummary } from '@vivarium/contract';
import { isAnswering, isOut } from '@vivarium/timeline';
import { DashboardClient } from '../../../../harness/dashboard-client.ts';
import { Vivarium } from '../../../../harness/vivarium-up.ts';
import { isRelease } from '../../../form.ts';
import { createOnceConnected, untilSource } from '../../dashboard-waits.ts';
import type { Truth } from './truth.ts';
import type { Kill, Moment, OpenWatcher } from './watcher.ts';

/** Watches through the API of a dashboard that has all addresses and these flags. Each kill must add one record. */
export function recordsWith(...flags: readonly string[]): OpenWatcher {
  return async ({ ensemble }) => {
    const vivarium = await Vivarium.start('--connect', ensemble.address, ...flags);
    const dashboard = await DashboardClient.enter(vivarium);
    if (flags.includes('--probe')) await untilSource(dashboard, 'election-probe', 'on');
    if (flags.includes('--tap')) await untilSource(dashboard, 'observer-tap', 'on');
    let newestId = 0;
    const expectNoRecord = async (): Promise<void> =>
      expect((await dashboard.view()).failovers.filter(({ id }) => id > newestId)).toEqual([]);
    const newRecords = async (): Promise<FailoverSummary[]> => {
      const { failovers } = await dashboard.until(
        'the end of the failover, and its leader',
        // A follower can show that writes work again before the new leader has answered a poll.
        (view) =>
          view.failovers.some(
            ({ id, state, toLeader }) => id > newestId && state === 'ended' && toLeader !== null,
          ),
      );
      const added = failovers.filter(({ id }) => id > newestId);
      newestId = failovers.at(-1)!.id;
      return added;
    };
    return {
      name: flags.join(' ') || 'srvr alone',
      async checkObserved(moment) {
        const { check, kill } = moment;
        await check('modes are those of srvr', () => sameModes(dashboard, moment));
        if (kill === null) return check('no further record', expectNoRecord);
        await check('one record names both leaders and the outage', async () =>
          judge(await newRecords(), kill, moment),
        );
      },
      checkWriting: ({ check }) => check('a znode is written', () => createOnceConnected(dashboard)),
      close: () => vivarium.discard(),
    };
  };
}

async function sameModes(dashboard: DashboardClient, { ensemble, running, leader }: Truth): Promise<void> {
  await dashboard.until('a leader, and the modes of srvr', ({ members, standing, failovers }) => {
    const isSettled = standing.verdict.kind === 'led' && failovers.at(-1)?.state !== 'running';
    const hasSameModes = ensemble.members.every((member) => {
      const shown = members.find(({ address }) => address === member.server.address);
      if (!running.includes(member)) return shown !== undefined && isOut(shown);
      return (
        shown !== undefined &&
        isAnswering(shown) &&
        shown.mode === (member === leader ? 'leader' : 'follower')
      );
    });
    return isSettled && hasSameModes;
  });
}

/**
 * The recorded outage must match the measured one only in the long form, because the load of other suites affects them
 * differently. Otherwise it must fit into the time since the kill.
 */
function judge(
  records: readonly FailoverSummary[],
  { killed, beforeMs, measured }: Kill,
  { leader, note }: Moment,
): void {
  const number = expect.any(Number);
  const members = { cause: { member: killed.sid }, fromLeader: killed.sid, toLeader: leader?.sid };
  expect(records, JSON.stringify(records)).toMatchObject([
    { ...members, gapMs: number, gapBoundsMs: { min: number, max: number } },
  ]);
  const { gapMs, gapBoundsMs, gapBy } = records[0]!;
  const errorMs = Math.max(gapMs! - gapBoundsMs!.min, gapBoundsMs!.max - gapMs!);
  const own =
    measured === null ? '' : `, measured ${Math.round(measured.gapMs)} ms ± ${Math.round(measured.blurMs)}`;
  note(`${killed.sid} killed: outage ${Math.round(gapMs!)} ms ± ${Math.round(errorMs)} by ${gapBy}${own}`);
  expect(gapMs).toBeGreaterThan(0);
  if (isRelease && measured !== null)
    expect(Math.abs(gapMs! - measured.gapMs)).toBeLessThanOrEqual(errorMs + measured.blurMs);
  else expect(gapMs).toBeLessThanOrEqual(performance.now() - beforeMs + errorMs);
}
