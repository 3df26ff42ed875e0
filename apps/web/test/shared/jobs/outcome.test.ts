import { FAULT_TEXTS, type JobItem, type JobView } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { stateKey } from '../../../src/shared/jobs/job-labels.ts';
import { isChangedItem, isComplete, isOutdated, resultCounts } from '../../../src/shared/jobs/outcome.ts';
import { isAllSame } from '../../../src/shared/jobs/plan-counts.ts';
import { heldJob } from './held-job.ts';

const ended = (kind: JobView['kind'], counts: Record<string, number>): JobView => ({
  ...heldJob,
  kind,
  state: 'done',
  endedAtMs: 1,
  fault: null,
  counts: Object.entries(counts),
});
const failure = (detail: string): JobItem => ({
  what: 'failed',
  path: '/a',
  detail,
  bytes: null,
  nodes: null,
});

it.each([
  ['import', { failed: 1, changedSince: 2 }],
  ['undo', { failed: 1, changedLater: 2 }],
  ['cleanup', { failed: 3, changedSince: 2 }],
] as const)('counts each changed znode of a job of kind %s once', (kind, expected) => {
  expect(Object.fromEntries(resultCounts(ended(kind, { failed: 3, changedSince: 2 })))).toEqual(expected);
});

it('calls a job complete only if it has left nothing', () => {
  const fault = { code: 'PARTLY_DONE', ...FAULT_TEXTS.PARTLY_DONE } as const;
  const jobs = [
    ended('copy', { copied: 2, failed: 0 }),
    ended('cleanup', { deleted: 2, changedSince: 1 }),
    { ...ended('copy', { copied: 2 }), fault },
  ];
  expect(jobs.map(isComplete)).toEqual([true, false, false]);
  expect(jobs.map(stateKey)).toEqual(['state.done', 'state.partial', 'state.partial']);
});

it('blames another writer for a failure only if the job has counted changed znodes', () => {
  const raced = ended('copy', { failed: 2, changedSince: 1 });
  const refused = ended('copy', { failed: 1 });
  expect(isChangedItem(raced, failure('NODEEXISTS'))).toBe(true);
  expect(isChangedItem(raced, failure('NOAUTH'))).toBe(false);
  expect(isChangedItem(refused, failure('NODEEXISTS'))).toBe(false);
  expect([isOutdated(raced, null), isOutdated(refused, null)]).toEqual([true, false]);
});

it('finds everything as it was only if the preview of a restore has left nothing out', () => {
  expect(isAllSame(ended('restorePlan', { same: 3, hidden: 0, undoable: 1 }))).toBe(true);
  expect(isAllSame(ended('restorePlan', { same: 2, hidden: 1, undoable: 1 }))).toBe(false);
});
