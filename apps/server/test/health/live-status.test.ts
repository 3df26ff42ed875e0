import type { TimelineEvent } from '@vivarium/timeline';
import { expect, it, onTestFinished, vi } from 'vitest';
import { STATUS } from '../../../../packages/timeline/test/events.ts';
import { THREE, Watched, zxidIn } from '../../../../packages/timeline/test/watched.ts';
import { statusChangesOf } from '../../src/health/report/status-changes.ts';
import { StopChecker } from '../../src/health/report/stop-checker.ts';
import { EnsembleViewModel } from '../../src/source/ensemble/views/view-model.ts';
import type { Status } from '../../src/source/source.ts';

const led = (): Watched =>
  new Watched(THREE, [1, 2, 3]).says(3, 'leader').says(1, 'follower').says(2, 'follower');

function modelOf({ view }: Watched): EnsembleViewModel {
  const viewModel = new EnsembleViewModel({ label: '', embedded: false, pollIntervalMs: 1_000 }, 0);
  viewModel.update(view);
  return viewModel;
}

it('reports when a change of mode was first seen, beside the earlier estimate', () => {
  const watched = led().wait(900);
  const reason = { code: 'quoted', text: 'not serving' } as const;
  const timing = { sinceAtMs: 900, resolutionMs: 400 };
  watched.fold(1, { type: 'statusUnavailable', kind: 'not-serving', reason, ...timing });
  const seenMs = watched.view.changes!['zk1:2181']!.at(-1)!.seenMs!;
  watched.wait(900).fails(1, 'not-serving');
  const change = statusChangesOf(modelOf(watched), 0).lanes[0]!.changes.at(-1)!;
  expect(change).toMatchObject({ mode: 'notServing', seenMs });
  expect(change.atMs).toBeLessThan(seenMs);
});

it('describes a frozen leader in a sentence that needs no other line', () => {
  const watched = led();
  for (let round = 0; round < 3; round++)
    watched.wait(900).fails(3, 'timeout').says(1, 'follower').says(2, 'follower');
  expect(statusChangesOf(modelOf(watched), 0).history).toContainEqual(
    expect.objectContaining({ type: 'unobserved', text: 'The leader is not responding' }),
  );
});

it("leaves the leader's older count of followers out of a check whether a member is safe to stop", async () => {
  const viewModel = modelOf(led().says(3, 'leader', zxidIn(1), { figures: { atMs: 0, followersInSync: 1 } }));
  let nowMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  onTestFinished(() => clock.mockRestore());
  let listener = (_event: TimelineEvent): void => {};
  const status = {
    viewModel,
    membership: { settled: async () => {} },
    subscribe(next: typeof listener) {
      listener = next;
      return () => {};
    },
    pollOnce() {
      for (const member of [1, 2, 3])
        listener({ type: 'statusPolled', seq: 0, atMs: nowMs, wallMs: nowMs, member, status: STATUS });
      nowMs += 1_000;
    },
  } as unknown as Status;
  expect(await new StopChecker(status).check('1')).toMatchObject({
    answer: 'safe',
    status: { summary: 'The leader is zk3.', followersInSync: null },
  });
});
