// @vitest-environment happy-dom
import { fireEvent, screen } from '@testing-library/react';
import type { GuardView } from '@vivarium/contract';
import { expect, it, vi } from 'vitest';
import { GuardDialog } from '../../../src/shared/guard/guard-dialog.tsx';
import { GuardFields, useGuardDraft } from '../../../src/shared/guard/guard-fields.tsx';
import { UnlockDialog } from '../../../src/shared/guard/unlock-dialog.tsx';
import { live } from '../../../src/shared/stores/live.ts';
import { button, fill, OPEN, PageBench, press, report, settle } from '../../page-bench.tsx';

const LOCKED: GuardView = { ...OPEN, mode: 'locked' };
const ignore = (): void => {};

function Write({ onSend }: { readonly onSend: (guard: object) => void }) {
  const draft = useGuardDraft('/a');
  return (
    <>
      <GuardFields draft={draft} />
      <button type="button" disabled={!draft.isReady} onClick={() => onSend(draft.guard)}>
        Send
      </button>
    </>
  );
}

it('a write waits for a required reason and ticket and for the connection, and sends both', async () => {
  const onSend = vi.fn();
  await new PageBench().show(<Write onSend={onSend} />);
  report({ guard: { ...OPEN, needsReason: true } });
  for (const [reason, ticket, isDisabled] of [
    [' ', 'T-1', true],
    ['rollout', ' ', true],
    ['rollout', 'T-1', false],
  ] as const) {
    fill('Reason', reason);
    fill('Ticket number', ticket);
    expect(button('Send').disabled).toBe(isDisabled);
  }
  await press('Send');
  expect(onSend.mock.calls).toEqual([[{ reviewed: true, reason: 'rollout', ticket: 'T-1' }]]);
  report({ link: { state: 'lost', retryAtMs: 0 } });
  expect(button('Send').disabled).toBe(true);
});

it('unlocks writes only with a reason and the name of the connection', async () => {
  const [bench, onUnlocked] = [new PageBench(), vi.fn()];
  bench.answers['/guard'] = () => ({ ...LOCKED, unlockedUntilMs: 9 });
  await bench.show(<UnlockDialog guard={LOCKED} onUnlocked={onUnlocked} onClose={ignore} />);
  for (const [reason, name, isDisabled] of [
    ['too short', 'local', true],
    ['a rollback', 'loca', true],
    ['a rollback', 'local', false],
  ] as const) {
    fill('Reason, kept in the audit log; at least 10 characters', reason);
    fill('Type local to confirm', name);
    expect(button('Unlock for 15 minutes').disabled).toBe(isDisabled);
  }
  await press('Unlock for 15 minutes');
  expect(bench.posts).toEqual([
    ['/guard', { action: 'unlock', reason: 'a rollback', ticket: '', name: 'local' }],
  ]);
  expect([onUnlocked.mock.calls.length, live.get().guard?.unlockedUntilMs]).toEqual([1, 9]);
});

it('changes the safe mode, and adds or removes one protected path without losing the others', async () => {
  const bench = new PageBench();
  await bench.show(<GuardDialog guard={{ ...OPEN, prefixes: ['/a', '/b'] }} onClose={ignore} />);
  await press('Locked');
  fill('Path', '/c');
  await press('Protect a path');
  fireEvent.click(screen.getByLabelText('Stop protecting /a'));
  await settle();
  expect(bench.posts.map(([, body]) => body)).toEqual([
    { action: 'mode', mode: 'locked' },
    { action: 'protect', prefixes: ['/a', '/b', '/c'] },
    { action: 'protect', prefixes: ['/b'] },
  ]);
});
