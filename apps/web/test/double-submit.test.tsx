// @vitest-environment happy-dom

import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { act, cleanup, fireEvent, render, screen } from '@testing-library/react';
import { FAULT_TEXTS, type GuardView, type JobView, type NodeView } from '@vivarium/contract';
import type { ReactNode } from 'react';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { DoubtBanner } from '../src/app-shell/doubt-banner.tsx';
import { SignOut } from '../src/app-shell/sign-out.tsx';
import { AclTab } from '../src/pages/tree/node/acl-tab.tsx';
import { CopyDialog } from '../src/pages/tree/node/copy-dialog.tsx';
import { MaskedDataTab } from '../src/pages/tree/node/masked-data-tab.tsx';
import { ExportDialog } from '../src/pages/tree/transfer/export-dialog.tsx';
import { GuardDialog } from '../src/shared/guard/guard-dialog.tsx';
import { JobProgress } from '../src/shared/jobs/job-progress.tsx';
import { setAclDraft } from '../src/shared/stores/acl-drafts.ts';
import { streamStore } from '../src/shared/stores/stream-store.ts';
import { ensemble } from './pages/ensemble/members.ts';
import { impactOf } from './shared/impact/impact-of.ts';
import { heldJob } from './shared/jobs/held-job.ts';

const guard: GuardView = { connection: 'local', mode: 'open', unlockedUntilMs: null, prefixes: [] };
const node: NodeView = {
  path: '/a',
  kindKnown: true,
  data: '',
  stat: {
    czxid: '0x1',
    mzxid: '0x1',
    pzxid: '0x1',
    ctimeMs: 0,
    mtimeMs: 0,
    version: 0,
    cversion: 0,
    aversion: 0,
    ephemeralOwner: '0x0',
    dataLength: 0,
    numChildren: 0,
  },
  acl: [{ scheme: 'world', id: 'anyone', perms: 31 }],
  aclFault: null,
  readAtMs: 0,
};
const ignore = (): void => {};
const copyDialog = <CopyDialog way="copy" path="/a" onClose={ignore} onDone={ignore} />;

const initial = streamStore.get();
/** The requests so far. Each stays pending until it is answered. */
let requests: { readonly url: string; readonly answer: (response: Response) => void }[];
const sentTo = (route: string) => requests.filter(({ url }) => url.split('?')[0]?.endsWith(route));

beforeEach(() => {
  requests = [];
  vi.stubGlobal('fetch', (url: string) =>
    url.includes('/applications/meaning')
      ? Promise.resolve(Response.json(impactOf()))
      : new Promise((answer) => requests.push({ url, answer })),
  );
  streamStore.set({ ...initial, link: { state: 'live' }, ensemble: ensemble(), guard });
});
afterEach(() => {
  cleanup();
  streamStore.set(initial);
  vi.unstubAllGlobals();
});

function show(part: ReactNode): void {
  render(<QueryClientProvider client={new QueryClient()}>{part}</QueryClientProvider>);
}

const button = (name: string) => screen.getAllByRole('button', { name }).at(-1) as HTMLElement;

async function doubleClick(name: string): Promise<void> {
  const target = button(name);
  await act(async () => fireEvent.click(target));
  await act(async () => fireEvent.click(target));
}

it.each([
  ['Export', '/transfer/export', <ExportDialog key="" path="/a" onClose={ignore} />],
  ['Reveal', '/tree/node', <MaskedDataTab key="" node={node} canWrite />],
  ['Reject', '/jobs/cancel', <JobProgress key="" job={heldJob} />],
  ['Lock now', '/guard', <GuardDialog key="" guard={{ ...guard, unlockedUntilMs: 1 }} onClose={ignore} />],
])('sends one request for a double click on "%s"', async (name, route, part) => {
  show(part);
  await doubleClick(name);
  expect(sentTo(route)).toHaveLength(1);
});

it.each([
  ['Save', 'Edit ACL', '/tree/acl', <AclTab key="" node={node} canWrite />],
  ['Sign out', 'Sign out', '/leave', <SignOut key="" />],
])('sends one request for a double click on "%s" after "%s"', async (name, opener, route, part) => {
  show(part);
  fireEvent.click(button(opener));
  onTestFinished(() => setAclDraft(node.path, null));
  // An unchanged ACL cannot be saved.
  if (opener === 'Edit ACL') fireEvent.click(screen.getByLabelText('delete'));
  await expect.poll(() => button(name).hasAttribute('disabled')).toBe(false);
  await doubleClick(name);
  expect(sentTo(route)).toHaveLength(1);
});

it('sends one request for a double click on "Approve"', async () => {
  show(<JobProgress job={heldJob} />);
  fireEvent.click(button('Approve…'));
  await expect.poll(() => button('Approve').hasAttribute('disabled'), { timeout: 60_000 }).toBe(false);
  await doubleClick('Approve');
  expect(sentTo('/jobs/approve')).toHaveLength(1);
});

it('accepts a new ensemble once for a double click', async () => {
  const mark = { zxid: '0x1', node: null };
  streamStore.set({ ...streamStore.get(), guard: { ...guard, doubt: { expected: mark, found: mark } } });
  show(<DoubtBanner />);
  await doubleClick('Accept as a new ensemble');
  expect(sentTo('/guard')).toHaveLength(1);
});

function answerCopyPlan(counts: JobView['counts']): void {
  const { plan: _held, ...rest } = heldJob;
  const job: JobView = { ...rest, kind: 'copyPlan', state: 'done', endedAtMs: 1, fault: null, counts };
  sentTo('/bulk/copy-plan')[0]?.answer(Response.json({ job }));
}

/** Shows the copy dialog, and answers its plan with these counts. */
async function showPlannedCopy(counts: JobView['counts'] = []): Promise<void> {
  show(copyDialog);
  expect(button('Copy')).toHaveProperty('disabled', true);
  await expect.poll(() => sentTo('/bulk/copy-plan'), { timeout: 60_000 }).toHaveLength(1);
  answerCopyPlan([['create', 3], ...counts]);
  await expect.poll(() => button('Copy')).toHaveProperty('disabled', false);
}

it('says what a copy loses before it can be sent, and sends one request for a double click', async () => {
  await showPlannedCopy([
    ['kindUnknown', 3],
    ['likelyContainers', 1],
    ['countersLost', 1],
  ]);
  expect(document.body.textContent).toContain(
    '1 znode may be a container because it has ephemeral or sequential children',
  );
  expect(document.body.textContent).toContain('Sequence numbering will not be restored for 1 parent');
  await doubleClick('Copy');
  expect(sentTo('/bulk/copy')).toHaveLength(1);
});

it('shows why a copy was refused, and lets the user send it again', async () => {
  await showPlannedCopy();
  await doubleClick('Copy');
  sentTo('/bulk/copy')[0]?.answer(
    Response.json({ code: 'NODEEXISTS', ...FAULT_TEXTS.NODEEXISTS }, { status: 409 }),
  );
  expect((await screen.findByRole('alert')).textContent).toContain('NODEEXISTS');
  await doubleClick('Copy');
  expect(sentTo('/bulk/copy')).toHaveLength(2);
});

it.each([
  [{ create: 1 }, 1],
  [{ create: 2 }, 0],
  [{ create: 1, widerThanParent: 1 }, 0],
])('after an Enter that came before the plan %j, sends %i requests to copy', async (counts, expected) => {
  show(copyDialog);
  await act(async () => fireEvent.keyDown(screen.getByLabelText('Destination path'), { key: 'Enter' }));
  answerCopyPlan(Object.entries(counts));
  await act(() => expect.poll(() => streamStore.get().jobs).toHaveLength(1));
  await screen.findByTestId('plan');
  expect(sentTo('/bulk/copy')).toHaveLength(expected);
});
