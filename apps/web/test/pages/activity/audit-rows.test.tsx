// @vitest-environment happy-dom
import { fireEvent, screen, within } from '@testing-library/react';
import type { AuditRecord } from '@vivarium/contract';
import { afterEach, expect, it } from 'vitest';
import { ActivityPage } from '../../../src/pages/activity/activity-page.tsx';
import { undoneWrites } from '../../../src/shared/api/undo.ts';
import { OPEN, PageBench, report, settle, textOf } from '../../page-bench.tsx';

const record = (seq: number, facts: Partial<AuditRecord> = {}): AuditRecord => ({
  ...{ seq, at: new Date(seq).toISOString(), kind: 'write', op: 'setData', path: `/n${seq}` },
  ...{ who: 'ada', from: '127.0.0.1', connection: 'local', members: [], expectsVersion: 4 },
  ...{ oldSha256: 'hash-old', newSha256: 'hash-new', reason: 'rollout', ticket: 'T-1' },
  ...{ job: null, undoes: null, outcome: 'ok', undo: `w${seq}` },
  ...facts,
});
const row = (seq: number) => within(document.querySelector(`[data-seq="${seq}"]`) as HTMLElement);
const undoIn = (part: Pick<typeof screen, 'queryByText'>) =>
  part.queryByText<HTMLButtonElement>('Undo', { selector: 'button' });

async function open(...records: AuditRecord[]): Promise<PageBench> {
  const bench = new PageBench();
  bench.answers['/audit'] = () => ({ records, more: false });
  bench.answers['/undo'] = (query) => (query.has('id') ? { writes: 2, steps: [] } : { job: null });
  bench.answers['/undo/values'] = (query) => ({
    data: { change: 'data', before: btoa('old'), after: btoa(`${query.get('id')}`), withheld: null },
    acl: null,
  });
  await bench.show(<ActivityPage />, 'audit?kind=write');
  return bench;
}

async function click(target: Element | null): Promise<void> {
  fireEvent.click(target as Element);
  await settle();
}

afterEach(() => undoneWrites.set([]));

it('offers no undo for a refused or undone write, for one write of a job, or while writes are locked', async () => {
  await open(
    record(4),
    record(3, { outcome: 'BADVERSION', undo: null }),
    record(2, { isUndone: true, undo: null }),
    record(1, { job: 'j1', undo: 'j1' }),
  );
  expect([4, 3, 2, 1].map((seq) => undoIn(row(seq))?.disabled)).toEqual([
    false,
    undefined,
    undefined,
    undefined,
  ]);
  row(3).getByText(/^Attempt/);
  row(3).getByText('BADVERSION');
  row(2).getByText('undone');
  report({ guard: { ...OPEN, mode: 'locked' } });
  expect(undoIn(row(4))?.disabled).toBe(true);
});

it('undoes the write of the chosen row, and then lists it as undone', async () => {
  const bench = await open(record(2), record(1));
  await click(undoIn(row(1)));
  bench.answers['/audit'] = () => ({ records: [record(1, { isUndone: true, undo: null })], more: false });
  await click(undoIn(within(screen.getByLabelText('Undo this change?'))));
  expect(bench.posts).toMatchObject([['/undo', { id: 'w1' }]]);
  row(1).getByText('undone');
});

it('shows the values and the audit record of the open write, and undoes it from there', async () => {
  const bench = await open(record(2), record(1));
  expect(row(1).getByText('old').parentElement?.textContent).toBe('old → w1');
  await bench.go('audit?kind=write&seq=1');
  const details = screen.getByLabelText('Selected change');
  expect(textOf('change-diff')).toContain('− old\n+ w1');
  expect(details.textContent).toMatch(
    /version4ReasonrolloutTicketT-1SHA-256 beforehash-oldSHA-256 afterhash-new/,
  );
  await click(undoIn(within(details)));
  await click(undoIn(within(screen.getByLabelText('Undo this change?'))));
  expect(bench.posts).toMatchObject([['/undo', { id: 'w1' }]]);
});

it('keeps the keys of the table working after a click on the text of a row', async () => {
  const bench = await open(record(2), record(1));
  await bench.go('activity?kind=write&last=all');
  const link = row(2).getByRole('link');
  link.focus();
  await click(link);
  fireEvent.keyDown(document.activeElement as Element, { key: 'ArrowDown' });
  expect(document.querySelector('[data-cursor="true"]')?.getAttribute('data-seq')).toBe('1');
});
