import type { AuditRecord, JobView } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { changeRows } from '../../../src/shared/activity/feed/audit/change-rows.ts';

const record = (seq: number, kind: string, job: string | null = null) =>
  ({ seq, kind, job, at: new Date(seq).toISOString(), who: 'ada', path: '/app' }) as AuditRecord;
const job = (id: string, kind: JobView['kind'], startedAtMs: number) =>
  ({ id, kind, startedAtMs, endedAtMs: 99, who: 'eve', path: '/app', target: null }) as JobView;
const JOBS = [job('plan', 'deletePlan', 1), job('delete', 'delete', 2), job('export', 'export', 3)];
const keysOf = (...args: Parameters<typeof changeRows>) => changeRows(...args).map(({ key }) => key);

it('makes one row of a job, its runs and its writes', () => {
  const records = [
    record(9, 'write'),
    record(8, 'write', 'delete'),
    record(7, 'job', 'delete'),
    record(2, 'job', 'delete'),
  ];
  expect(changeRows(records, JOBS, {})).toMatchObject([{ key: '9' }, { record: { seq: 7 }, job: JOBS[1] }]);
  expect(keysOf(records, JOBS, { op: 'delete' })).toEqual(['9', '8', '7', '2']);
});

it('lists exports only among the jobs, and previews nowhere', () => {
  expect(keysOf([], JOBS, {})).toEqual(['delete']);
  expect(keysOf([], JOBS, { kind: 'job' })).toEqual(['export', 'delete']);
});

it('applies the filters to jobs whose audit records the user may not read', () => {
  expect(keysOf([], JOBS, { path: '/app/', who: 'eve' })).toEqual(['delete']);
  for (const query of [{ path: '/ap' }, { who: 'ada' }, { kind: 'guard' }, { from: '2020-01-01' }] as const)
    expect(keysOf([], JOBS, query)).toEqual([]);
});

it('dates an approved job at its approval', () => {
  const [at, approvedAt] = [1_000, 56_000].map((ms) => new Date(ms).toISOString());
  const approved = { seq: 1, kind: 'job', job: 'j1', at, approvedAt } as AuditRecord;
  expect(changeRows([approved], [], {})).toMatchObject([{ atMs: 56_000 }]);
});
