// @vitest-environment happy-dom
import { act, renderHook, screen } from '@testing-library/react';
import type { JobView, UndoOffer } from '@vivarium/contract';
import { afterEach, describe, expect, it, type Mock, vi } from 'vitest';
import { undoneWrites } from '../../../src/shared/api/undo.ts';
import { useOfferUndo } from '../../../src/shared/guard/offer-undo.ts';
import { JobActions } from '../../../src/shared/jobs/job-actions.tsx';
import { UndoDialog } from '../../../src/shared/jobs/undo-dialog.tsx';
import { useUndoState } from '../../../src/shared/jobs/use-job.ts';
import { showToast, toast } from '../../../src/shared/ui/overlays/toast.ts';
import { ToastLine } from '../../../src/shared/ui/overlays/toast-line.tsx';
import { en as undoTexts } from '../../../src/shared/undo/en.ts';
import { button, fill, OPEN, PageBench, press, refusal, report, settle, textOf } from '../../page-bench.tsx';
import { heldJob } from './held-job.ts';

const OFFER = { id: 'u1' } as UndoOffer;
const STEP = { op: 'setData', path: '/app/db', expectsVersion: 4 };
const { plan: _plan, ...someJob } = heldJob;
const DONE: JobView = { ...someJob, kind: 'undo', query: 'u1', state: 'done', fault: null, endedAtMs: 1 };
const RUNNING: JobView = { ...DONE, state: 'running', endedAtMs: null };
const PARTIAL: JobView = {
  ...DONE,
  counts: [
    ['undone', 1],
    ['failed', 1],
  ],
};

/** Starts a bench whose undo has these facts, and gets this answer when it is sent. */
function benchOf(facts: object, answer: unknown = { job: null }): PageBench {
  const bench = new PageBench();
  bench.answers['/undo'] = (query) => (query.has('id') ? { writes: 1, steps: [STEP], ...facts } : answer);
  const data = { change: 'changed', before: btoa('old'), after: btoa('new'), withheld: null };
  bench.answers['/undo/values'] = () => ({ data, acl: null });
  bench.answers['/jobs/items'] = () => ({ items: [] });
  return bench;
}

const said = (): string | undefined => toast.get()?.text;

afterEach(() => undoneWrites.set([]));

describe('the dialog of an undo', () => {
  async function open(bench: PageBench): Promise<Mock> {
    const onClose = vi.fn();
    await bench.show(<UndoDialog id="u1" onClose={onClose} />);
    await settle();
    return onClose;
  }

  it('shows the way back to the old value, and writes only after Undo is pressed', async () => {
    const bench = benchOf({});
    const onClose = await open(bench);
    expect(textOf('undo-steps')).toMatch(/^\/app\/db/);
    expect(textOf('change-diff')).toContain('− new\n+ old');
    expect(bench.posts).toEqual([]);
    await press('Undo');
    expect(bench.posts).toMatchObject([['/undo', { id: 'u1' }]]);
    expect([said(), onClose.mock.calls.length, undoneWrites.get()]).toEqual([
      'Undid the change to /app/db',
      1,
      ['u1'],
    ]);
  });

  it('shows each value that the undo of a save will restore', async () => {
    await open(benchOf({ writes: 2, isAtomic: true, steps: [STEP, { ...STEP, path: '/app/port' }] }));
    await settle();
    expect(textOf('undo-steps')).toBe('/app/db new → old/app/port new → old');
  });

  it('shows the values of the znodes that an undo will create and delete', async () => {
    const steps = [
      { op: 'create', path: '/old', expectsVersion: null },
      { op: 'delete', path: '/new', expectsVersion: 0 },
    ];
    const bench = benchOf({ writes: 2, steps });
    bench.answers['/undo/values'] = (query) => ({
      data:
        query.get('path') === '/old'
          ? { change: 'deleted', before: btoa('db1'), withheld: null }
          : { change: 'created', after: btoa('db2'), withheld: null },
      acl: null,
    });
    await open(bench);
    await settle();
    expect(textOf('undo-steps')).toBe('Create /old db1Delete /new db2');
  });

  it.each([
    [false, 'requires 1 write.'],
    [true, 'Nothing can be undone'],
  ])('promises no write to a znode that has changed since (atomic: %s)', async (isAtomic, count) => {
    const steps = [STEP, { op: 'delete', path: '/new', expectsVersion: 0, isSkipped: true }];
    await open(benchOf({ writes: 2, isAtomic, steps }));
    await settle();
    expect(document.body.textContent).toContain(count);
    expect(textOf('undo-steps')).toBe('/app/db new → old/new Changed since, will be skipped');
  });

  it('shows the value and the ACL of one znode each in its own row', async () => {
    const bench = benchOf({ writes: 2, steps: [STEP, { ...STEP, op: 'setACL' }] });
    const aclOf = (id: string) => [{ scheme: 'ip', id, perms: 31 }];
    bench.answers['/undo/values'] = () => ({
      data: { change: 'changed', before: btoa('old'), after: btoa('new'), withheld: null },
      acl: { before: aclOf('10.0.0.1'), after: aclOf('10.0.0.2') },
    });
    await open(bench);
    await settle();
    const [value, acl] = [...screen.getByTestId('undo-steps').children].map((row) => row.textContent);
    expect(value).toBe('/app/db new → old');
    expect(acl).toMatch(/10\.0\.0\.2.*10\.0\.0\.1/s);
    expect(acl).not.toContain('old');
  });

  it('does not show a value that was not kept as empty', async () => {
    const bench = benchOf({ writes: 2, steps: [{ ...STEP, op: 'delete' }] });
    bench.answers['/undo/values'] = () => ({ data: { change: 'created', withheld: null }, acl: null });
    await open(bench);
    await settle();
    expect(textOf('change-diff')).toContain(undoTexts['values.noAfter']);
  });

  it('warns of wider ACLs and of a final undo, and waits for a protected path to be typed', async () => {
    await open(benchOf({ wider: 2, isFinal: true }));
    screen.getByText(/^This widens access: 2 znodes/);
    screen.getByText(/too large to be reversed/);
    report({ guard: { ...OPEN, prefixes: ['/app'] } });
    expect(button('Undo').disabled).toBe(true);
  });

  it('names what cannot be restored, and sends the path that was typed', async () => {
    const counters = { due: 0, lost: 1, lostPaths: ['/queue'] };
    const bench = benchOf({ writes: 9, lost: 3, missingParents: ['/gone'], counters });
    report({ guard: { ...OPEN, prefixes: ['/app'] } });
    await open(bench);
    expect(document.body.textContent).toMatch(
      /is missing at least 3 steps.*\/gone.*requires up to 9 writes.*first 1 are listed.*sequence numbering.*\/queue/,
    );
    fill('Type /app to confirm', '/app');
    await press('Undo');
    expect(bench.posts).toEqual([['/undo', { id: 'u1', guard: { reviewed: true, confirm: '/app' } }]]);
  });

  it('says that the undo of a save is all or nothing', async () => {
    await open(benchOf({ writes: 2, isAtomic: true }));
    expect(document.body.textContent).toMatch(/2 writes in one transaction.*nothing will be undone/);
  });

  it('shows the way back to the old ACL', async () => {
    const bench = benchOf({});
    const aclOf = (id: string) => [{ scheme: 'ip', id, perms: 1 }];
    bench.answers['/undo/values'] = () => ({
      data: null,
      acl: { before: aclOf('old'), after: aclOf('new') },
    });
    await open(bench);
    expect(textOf('change-diff')).toContain('− ip:new:r\n+ ip:old:r');
  });

  it('stays open and points to the history if the znode has changed since', async () => {
    const onClose = await open(benchOf({}, refusal('BADVERSION')));
    await press('Undo');
    expect(screen.getByText('Open History').getAttribute('href')).toContain('tab=history');
    expect([said(), onClose.mock.calls.length, undoneWrites.get()]).toEqual([undefined, 0, []]);
  });

  it.each([
    ['closes after a complete job', DONE, 1],
    ['stays open after a job that left a znode', PARTIAL, 0],
  ])('%s', async (_, job, closes) => {
    const onClose = await open(benchOf({}, { job: job.id }));
    await press('Undo');
    expect(onClose).not.toHaveBeenCalled();
    report({ jobs: [job] });
    expect(onClose).toHaveBeenCalledTimes(closes);
  });
});

describe('Undo in the message after a write', () => {
  async function pressAction(): Promise<void> {
    toast.get()?.action?.run();
    await settle();
  }

  function undo(): Promise<void> {
    renderHook(useOfferUndo).result.current('Saved', OFFER);
    return pressAction();
  }

  it.each([{ wider: 1 }, { isFinal: true }])('asks again before an undo with %j', async (facts) => {
    const bench = benchOf(facts);
    await undo();
    expect([said(), bench.posts]).toEqual([expect.stringMatching(/^Not undone yet/), []]);
    await pressAction();
    expect([said(), bench.posts]).toEqual([
      'Undid the change to /app/db',
      [['/undo', { id: 'u1', guard: { reviewed: true } }]],
    ]);
  });

  it('repeats the confirmation that was typed for a protected path', async () => {
    const bench = benchOf({});
    renderHook(useOfferUndo).result.current('Saved', OFFER, { confirm: '/app' });
    await pressAction();
    expect(bench.posts).toEqual([['/undo', { id: 'u1', guard: { confirm: '/app', reviewed: true } }]]);
  });

  it('is offered for ten seconds, also right after another message', async () => {
    await benchOf({}).show(<ToastLine />);
    const offerUndo = renderHook(useOfferUndo).result.current;
    act(() => {
      showToast('Path copied');
      offerUndo('Saved', OFFER);
      vi.advanceTimersByTime(9_999);
    });
    expect(textOf('toast')).toBe('SavedUndo');
    act(() => void vi.advanceTimersByTime(1));
    expect(textOf('toast')).toBe('');
  });

  const stepsOf = (...steps: string[]) =>
    steps.map((step) => ({ ...STEP, op: step.split(' ')[0], path: step.split(' ')[1] }));

  it.each([
    ['Undid the creation of 2 znodes in /app', 2, stepsOf('delete /app/a', 'delete /app/b')],
    ['Undid the deletion of /app/a', 1, stepsOf('create /app/a')],
    ['Undid the ACL change on /app', 1, stepsOf('setACL /app')],
    ['Undid “Saved”', 2, stepsOf('create /old', 'delete /new')],
    ['Undid “Saved”', 900, stepsOf('delete /app/a')],
  ])('names what was undone: %s', async (text, writes, steps) => {
    benchOf({ writes, steps });
    await undo();
    expect(said()).toBe(text);
  });

  it('can be retried after an ACL rejected it', async () => {
    const bench = benchOf({}, refusal('NOAUTH'));
    await undo();
    expect(toast.get()?.action?.text).toBe('Retry undo');
    await pressAction();
    expect(bench.posts).toMatchObject([
      ['/undo', { id: 'u1' }],
      ['/undo', { id: 'u1' }],
    ]);
  });

  it('names a refusal', async () => {
    benchOf({}, refusal('BADVERSION'));
    await undo();
    expect(said()).toMatch(/^Not undone\. BADVERSION/);
  });

  it.each<[string, JobView]>([
    ['Undid the change to /app/db', DONE],
    ['The undo was canceled', { ...DONE, state: 'cancelled' }],
    ['Some changes were not undone', { ...PARTIAL, state: 'cancelled' }],
    ['Some changes were not undone', { ...PARTIAL, fault: heldJob.fault }],
  ])('says "%s" only when its job has ended', async (text, job) => {
    benchOf({}, { job: job.id });
    report({ jobs: [RUNNING] });
    await undo();
    expect(said()).toMatch(/^Undoing/);
    report({ jobs: [job] });
    await settle();
    expect(said()).toContain(text);
  });
});

it.each([
  ['undone', DONE],
  ['undoing', RUNNING],
  ['partlyUndone', PARTIAL],
  [null, { ...DONE, query: 'another' }],
])('a job counts as %s by the undo that names it', (state, undo) => {
  benchOf({});
  report({ jobs: [undo] });
  expect(renderHook(() => useUndoState({ ...heldJob, undo: OFFER })).result.current).toBe(state);
});

it('a job offers its undo, then the rest of it, and nothing while or after it is undone', async () => {
  const Asked = ({ id }: { readonly id: string }) => <p data-testid="asked">{id}</p>;
  const job: JobView = { ...DONE, id: 'j0', kind: 'delete', undo: { ...OFFER, writes: 2 } };
  await benchOf({}).show(<JobActions job={job} UndoDialog={Asked} onFault={() => {}} />);
  await press('Undo 2 writes');
  expect(textOf('asked')).toBe('u1');
  const offers = [PARTIAL, RUNNING, DONE].map((undo) => {
    report({ jobs: [undo] });
    return document.querySelector('button')?.textContent;
  });
  expect(offers).toEqual(['Undo the rest', undefined, undefined]);
});
