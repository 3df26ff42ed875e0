// @vitest-environment happy-dom
import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { cleanup, render } from '@testing-library/react';
import { FAULT_TEXTS, type JobView } from '@vivarium/contract';
import { afterEach, expect, it } from 'vitest';
import { JobStatus } from '../../../src/shared/jobs/job-status.tsx';
import { heldJob } from './held-job.ts';

afterEach(cleanup);

function summaryOf(
  kind: JobView['kind'],
  code: 'SUBTREE_CHANGED' | 'PARTLY_DONE' | null,
  counts: Record<string, number>,
): string | null {
  const { plan: _plan, ...held } = heldJob;
  const state = code === 'SUBTREE_CHANGED' ? 'failed' : 'done';
  const fault = code && { code, ...FAULT_TEXTS[code] };
  const job: JobView = { ...held, kind, state, fault, endedAtMs: 2, counts: Object.entries(counts) };
  return render(
    <QueryClientProvider client={new QueryClient()}>
      <JobStatus job={job} UndoDialog={() => null} />
    </QueryClientProvider>,
  ).container.textContent;
}

it.each([
  ['delete', 'SUBTREE_CHANGED', {}, 'deleted'],
  ['move', 'SUBTREE_CHANGED', {}, 'moved'],
  ['move', 'PARTLY_DONE', { copied: 3_027 }, 'deleted'],
] as const)('says that changes have stopped a whole %s with %s', (kind, code, counts, verb) => {
  const text = summaryOf(kind, code, { ...counts, deleted: 0, failed: 12, changedSince: 12, kept: 3_015 });
  expect(text).toContain(`12 znodes have changed since the preview, so nothing was ${verb}.`);
  expect(text).not.toContain('skipped');
});

it('tells changed znodes from their kept parents once a delete has begun', () => {
  const text = summaryOf('delete', 'PARTLY_DONE', { deleted: 9, failed: 6, changedSince: 6, keptParents: 2 });
  expect(text).toContain('6 znodes have changed since the preview and were skipped.');
  expect(text).toContain('2 parents kept');
});

it('does not call the steps that restore a sequence counter skipped', () => {
  const text = summaryOf('undo', null, { undone: 9, counterSteps: 12, countersRestored: 1 });
  expect(text).toContain('12 increments to restore sequence counters');
  expect(text).not.toContain('skipped');
});
