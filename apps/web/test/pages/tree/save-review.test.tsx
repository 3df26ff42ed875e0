// @vitest-environment happy-dom

import { act, fireEvent, screen } from '@testing-library/react';
import { FAULT_TEXTS, JAVA_VALUE_BYTES_MAX } from '@vivarium/contract';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { SaveBar } from '../../../src/pages/tree/save/save-bar.tsx';
import { finishedJob } from '../../shared/jobs/finished-job.ts';
import '../../../src/pages/tree/save/save-review.tsx';
import { callFault } from '../../../src/shared/http/fault.ts';
import { drafts } from '../../../src/shared/stores/drafts.ts';
import { PageBench, press, refusal, settle, textOf } from '../../page-bench.tsx';
import { heldJob } from '../../shared/jobs/held-job.ts';

let bench: PageBench;
beforeEach(() => {
  bench = new PageBench();
});
afterEach(() => {
  for (const path of ['/a', '/b']) act(() => drafts.delete(path));
});

async function review(paths: readonly string[], text = 'mine'): Promise<void> {
  for (const path of paths) {
    drafts.set(path, { view: 'text', text, baseText: 'old', baseVersion: 3, baseCzxid: '0x5' });
  }
  await bench.show(<SaveBar />);
  await act(() => vi.dynamicImportSettled());
  await press('Save all');
  await settle();
}

it('explains a rejected save once, and not again in the next review', async () => {
  const fault = { code: 'TOO_LARGE', ...FAULT_TEXTS.TOO_LARGE };
  bench.answers['/tree/size-check'] = () => ({ warnings: [fault] });
  bench.answers['/tree/set'] = () => refusal('TOO_LARGE');
  await review(['/a'], '配'.repeat(JAVA_VALUE_BYTES_MAX / 3 + 1));
  await press('Save');
  expect(textOf('review')?.split(fault.meaning)).toHaveLength(2);
  expect(textOf('review')?.match(/Rejected/)).toBeNull();
  for (const name of ['Cancel', 'Save all']) await press(name);
  expect(textOf('review')?.match(/Rejected|Nothing was changed/)).toBeNull();
});

it('reports a canceled write in one neutral sentence', async () => {
  bench.answers['/tree/set'] = () => Response.json(callFault('WRITE_CANCELED'), { status: 409 });
  await review(['/a']);
  await press('Save');
  expect(textOf('review')?.match(/Rejected|nothing was changed/gi)).toEqual(['nothing was changed']);
  expect(screen.queryByRole('alert')).toBeNull();
});

it('does not save an unchecked change when it becomes the only one', async () => {
  await review(['/a', '/b']);
  fireEvent.click(screen.getByLabelText('Include /a'));
  act(() => drafts.delete('/b'));
  await settle();
  fireEvent.keyDown(screen.getByLabelText('What will change'), { key: 'Enter' });
  await settle();
  expect(bench.posts.filter(([route]) => route === '/tree/set')).toEqual([]);
  fireEvent.click(screen.getByLabelText('Include /a'));
  await settle();
  await press('Save');
  expect(bench.posts.at(-1)).toMatchObject(['/tree/set', { path: '/a' }]);
});

it('does not call a transaction rejected if it was written to a replaced znode', async () => {
  const { plan: _held, ...rest } = heldJob;
  const job = { ...rest, state: 'done', endedAtMs: 1, fault: null, counts: [], undo: null };
  bench.answers['/bulk/edit-plan'] = () => ({ job: { ...job, kind: 'editPlan' } });
  bench.answers['/bulk/edit'] = () => ({
    job: {
      ...job,
      id: 'j2',
      kind: 'edit',
      state: 'failed',
      counts: [
        ['changed', 1],
        ['failed', 1],
      ],
    },
  });
  bench.answers['/jobs/items'] = () => ({
    items: [{ what: 'failed', path: '/a', detail: 'REPLACED_WHILE_WRITTEN' }],
  });
  await review(['/a', '/b']);
  await press('Save 2 changes');
  expect(textOf('save-failure')).toContain('may have been applied');
  expect(textOf('review')).not.toMatch(/rejected/i);
});

it('keeps the focus after a rejection, and retries with a new plan', async () => {
  bench.answers['/bulk/edit-plan'] = () => finishedJob('editPlan', { change: 2 });
  bench.answers['/bulk/edit'] = () => refusal('BADVERSION');
  await review(['/a', '/b']);
  await press('Save 2 changes');
  await settle();
  expect(document.activeElement).toBe(screen.getByLabelText('What will change'));
  bench.answers['/bulk/edit-plan'] = () => finishedJob('editPlan', { change: 2 }, { id: 'repaired' });
  await press('Save 2 changes');
  await settle();
  expect(bench.posts.filter(([route]) => route === '/bulk/edit').map(([, body]) => body)).toMatchObject([
    { plan: 'editPlan' },
    { plan: 'repaired' },
  ]);
});
