import type { ClientRecovery } from '@vivarium/timeline';
import { expect, it } from 'vitest';
import { ClientNotices } from '../../../src/history/notices/client-notices.ts';
import { NoticeList } from '../../../src/history/notices/notice-list.ts';

const COUNTING: ClientRecovery = {
  sinceMs: 0,
  members: ['zk1'],
  verdict: 'counting',
  before: 100,
  after: 80,
  fluctuation: 2,
  hasSilentMember: false,
  backMs: null,
  asOfMs: 0,
  isFinal: false,
};

/** Returns the indexes of the states that get an event. */
function reportedOf(...states: Partial<ClientRecovery>[]): number[] {
  const notices = new ClientNotices();
  return states.flatMap((state, asOfMs) =>
    notices.update([{ ...COUNTING, ...state, asOfMs }]).map(({ atMs }) => atMs),
  );
}

it('reports a record once, when it is final', () => {
  const final = { verdict: 'missing', isFinal: true } as const;
  expect(reportedOf({}, { verdict: 'missing' }, final, final, { ...final, sinceMs: 9 })).toEqual([2, 4]);
});

it('reports nothing without clients or without a count', () => {
  expect(reportedOf({ before: 0, after: 0, isFinal: true })).toEqual([]);
  expect(reportedOf({ after: null, isFinal: true })).toEqual([]);
});

it('does not let the client counts of a flapping member displace other events', () => {
  const list = new NoticeList([{ facts: { what: 'quorumLost' }, atMs: 0 }]);
  for (let sinceMs = 1; sinceMs <= 300; sinceMs += 1)
    list.add({ what: 'clientsCounted', recovery: { ...COUNTING, verdict: 'back', sinceMs } }, sinceMs);
  expect(list.all.map(({ facts, count }) => [facts.what, count])).toEqual([
    ['clientsCounted', 300],
    ['quorumLost', 1],
  ]);
});
