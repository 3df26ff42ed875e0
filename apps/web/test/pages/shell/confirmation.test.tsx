// @vitest-environment happy-dom

import { act, cleanup, fireEvent, render, screen } from '@testing-library/react';
import { FAULT_TEXTS } from '@vivarium/contract';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Prompt } from '../../../src/pages/shell/prompt.tsx';
import {
  confirm as confirmEntry,
  shell,
  type TranscriptEntry,
} from '../../../src/pages/shell/shell-store.ts';
import { EntryView } from '../../../src/pages/shell/transcript.tsx';
import { ASSUMED_HARM } from '../../../src/shared/impact/use-impact.ts';

const refused: TranscriptEntry = {
  id: 0,
  line: 'create -s /jobs/job-',
  result: null,
  fault: {
    code: 'REVIEW_NEEDED',
    ...FAULT_TEXTS.REVIEW_NEEDED,
    confirmations: [{ code: 'REVIEW_NEEDED', names: [] }],
  },
  isAnew: false,
  notRun: [],
};
const result = {
  session: 's',
  lines: [],
  cut: null,
  exitCode: 0,
  code: null,
  terminalOnly: null,
  watches: false,
};
const initial = shell.get();
const send = vi.fn(async () => Response.json(result));

beforeEach(() => {
  send.mockClear();
  vi.stubGlobal('fetch', send);
  render(<EntryView entry={refused} onWrite={() => {}} />);
});
afterEach(() => {
  cleanup();
  shell.set(initial);
  vi.unstubAllGlobals();
});

/** @param detail position of the click in a double click; 0 for the Enter key */
const confirm = (detail: number) =>
  fireEvent.click(screen.getByText('Run the command as written'), { detail });
const finished = () =>
  act(() => expect.poll(() => shell.get().entries.every((entry) => entry.result !== null)).toBe(true));

it.each([
  ['deleteall /brokers', ASSUMED_HARM],
  ['delete /brokers', undefined],
])(
  'keeps the harm of `%s` for a later question, unless it was just accepted',
  async (line, confirmations) => {
    confirmEntry({
      ...refused,
      line,
      impact: { confirmations: ASSUMED_HARM } as NonNullable<TranscriptEntry['impact']>,
    });
    await finished();
    expect(shell.get().entries.map(({ impact }) => impact?.confirmations)).toEqual([confirmations]);
  },
);

it('runs a confirmed shell command once if it is confirmed again while it runs', async () => {
  confirm(0);
  confirm(0);
  await finished();
  expect(send).toHaveBeenCalledTimes(1);
});

it('runs a confirmed shell command once if it finishes between the clicks of a double click', async () => {
  confirm(1);
  await finished();
  confirm(2);
  await finished();
  expect(send).toHaveBeenCalledTimes(1);
});

it.each<[string, Partial<TranscriptEntry>, boolean, number]>([
  ['runs a write that waits for its review', {}, false, 1],
  ['does not run it while the key is held', {}, true, 0],
  ['does not run a canceled write', { isDeclined: true }, false, 0],
  [
    'does not accept a lockout',
    {
      fault: {
        code: 'LOCKS_EVERYBODY',
        ...FAULT_TEXTS.LOCKS_EVERYBODY,
        confirmations: [{ code: 'LOCKS_EVERYBODY', names: [] }],
      },
    },
    false,
    0,
  ],
  [
    'does not accept what a review comes with',
    {
      fault: {
        code: 'REVIEW_NEEDED',
        ...FAULT_TEXTS.REVIEW_NEEDED,
        confirmations: [
          { code: 'REVIEW_NEEDED', names: [] },
          { code: 'PROTECTED', names: ['/jobs'] },
        ],
      },
    },
    false,
    0,
  ],
])('Enter in the empty field %s', async (_, fields, repeat, runs) => {
  shell.set({ ...initial, entries: [{ ...refused, ...fields }] });
  render(<Prompt field={{ current: null }} onClear={() => {}} onResize={() => {}} />);
  fireEvent.keyDown(screen.getByLabelText('Command'), { key: 'Enter', repeat });
  expect(shell.get().entries.filter(({ fault }) => fault === null)).toHaveLength(runs);
  if (runs > 0) await finished();
  expect(send).toHaveBeenCalledTimes(runs);
});

it('offers Enter only for the command that Enter runs', () => {
  cleanup();
  const entries = [refused, { ...refused, id: 1 }];
  shell.set({ ...initial, entries });
  for (const entry of entries) render(<EntryView entry={entry} onWrite={() => {}} />);
  const offers = (): boolean[] =>
    screen.getAllByTestId('confirmation').map(({ textContent }) => textContent.includes('Press Enter'));
  expect(offers()).toEqual([false, true]);
  act(() => shell.set({ ...initial, entries: [...entries, { ...refused, id: 2, fault: null, result }] }));
  expect(offers()).toEqual([false, false]);
});
