import type { ZooKeeper } from '@vivarium/client';
import { EnsembleObserver } from '@vivarium/observe';
import type { EventBody, Mode } from '@vivarium/timeline';
import { describe, expect, it, vi } from 'vitest';
import { LostTreeWatch } from '../../../src/source/ensemble/tree/lost-tree-watch.ts';
import { memberForPage } from '../../../src/source/ensemble/views/member-views.ts';
import { TreeCheck } from '../../../src/storage/state/tree-check.ts';

const EPOCH = 2 ** 32;
const SEEN = 3 * EPOCH + 100;
const FIGURES = { received: 1, sent: 1, connections: 1, outstanding: 0, nodeCount: 5 };

/** An ensemble that member 2 leads, with a session that has seen `SEEN` and is then disconnected. */
function disconnected() {
  const observer = new EnsembleObserver({ members: [] });
  const check = new TreeCheck({ root: '/', known: null, store: async () => undefined });
  const session = { replacements: 0 };
  const watch = new LostTreeWatch(observer, check, () => {
    session.replacements += 1;
  });
  const emit = (
    member: number,
    body: EventBody & { dataSource?: 'observer-tap'; askedAtMs?: number },
  ): void => observer.accept({ seq: 0, atMs: performance.now(), wallMs: 0, member, ...body });
  const poll = (member: number, mode: Mode, zxid: number, answerMs = 0): void => {
    const status = {
      version: '3.9.6',
      mode,
      zxid,
      answerMs,
      latencyMs: { min: 0, avg: 0, max: 0 },
      ...FIGURES,
    };
    emit(member, { type: 'statusPolled', status, askedAtMs: performance.now() - answerMs });
  };
  poll(1, 'follower', SEEN);
  poll(2, 'leader', SEEN);
  watch.update({ name: 'disconnected', cause: 'closed' }, { lastZxid: SEEN } as ZooKeeper);
  return { observer, session, emit, poll };
}

describe('LostTreeWatch', () => {
  it('replaces the session once if the leader is behind it', () => {
    const { session, poll } = disconnected();
    poll(2, 'leader', EPOCH);
    poll(2, 'leader', EPOCH + 1);
    expect(session.replacements).toBe(1);
  });

  it('polls faster while the session is disconnected and a member fails', () => {
    const { observer, emit } = disconnected();
    const hurry = vi.spyOn(observer, 'hurry');
    emit(1, { type: 'statusUnavailable', kind: 'refused', reason: { code: 'nothingListens', at: 'zk' } });
    expect(hurry).toHaveBeenCalledOnce();
  });

  it.each<[string, number, Mode, number, number]>([
    ['a lagging follower', 1, 'follower', SEEN - 50, 0],
    ['a restart', 2, 'leader', SEEN, 0],
    ['a new epoch', 2, 'leader', 4 * EPOCH, 0],
    ['a read-only member', 2, 'read-only', 0, 0],
    ['an answer from before the disconnection', 2, 'leader', SEEN - 50, 3_600_000],
  ])('keeps the session for %s', (_, member, mode, zxid, answerMs) => {
    const { session, poll } = disconnected();
    poll(member, mode, zxid, answerMs);
    expect(session.replacements).toBe(0);
  });
});

describe('the view of the ensemble', () => {
  it('takes the epoch of another tree, although it is lower', () => {
    const { observer, emit } = disconnected();
    emit(0, { type: 'treeDoubted', zxids: { expected: SEEN, found: EPOCH + 2 } });
    expect(observer.view).toMatchObject({ epoch: 1, otherTree: { expected: SEEN }, failovers: [] });
    emit(0, { type: 'treeDoubted', zxids: null });
    expect(observer.view.otherTree).toBeUndefined();
  });

  it('shows no lag for commits that the tap saw after the last poll', () => {
    const { observer, emit, poll } = disconnected();
    const lags = () => observer.view.members.map((each) => memberForPage(each, observer.view, false).lagTxns);
    const commit = { zxid: SEEN + 94, session: '0x1', cxid: 1, op: 'setData', paths: ['/a'], bytes: 9 };
    emit(2, { type: 'committed', dataSource: 'observer-tap', ...commit });
    expect(lags()).toEqual([0, 0]);
    poll(2, 'leader', SEEN + 94);
    expect(lags()).toEqual([94, 0]);
  });
});
