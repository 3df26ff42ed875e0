// @vitest-environment happy-dom
import { act, fireEvent, screen } from '@testing-library/react';
import type { GuardView } from '@vivarium/contract';
import { Plus } from 'lucide-react';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { GuardButton } from '../../../src/shared/guard/guard-button.tsx';
import { GuardDialog } from '../../../src/shared/guard/guard-dialog.tsx';
import { GuardFields, useGuardDraft } from '../../../src/shared/guard/guard-fields.tsx';
import { UnlockDialog } from '../../../src/shared/guard/unlock-dialog.tsx';
import { unlockStep } from '../../../src/shared/guard/unlock-step.ts';
import { WriteButton } from '../../../src/shared/guard/write-button.tsx';
import { streamStore } from '../../../src/shared/stores/stream-store.ts';
import { button, fill, OPEN, PageBench, press, report, settle, textOf } from '../../page-bench.tsx';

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
    fill('Reason (at least 10 characters, recorded in the audit log)', reason);
    fill('Type local to confirm', name);
    expect(button('Unlock for 15 minutes').disabled).toBe(isDisabled);
  }
  await press('Unlock for 15 minutes');
  expect(bench.posts).toEqual([
    ['/guard', { action: 'unlock', reason: 'a rollback', ticket: '', name: 'local' }],
  ]);
  expect([onUnlocked.mock.calls.length, streamStore.get().guard?.unlockedUntilMs]).toEqual([1, 9]);
});

it('keeps a lock that the stream reports before the answer to the unlock arrives', async () => {
  const bench = new PageBench();
  bench.answers['/guard'] = () => {
    report({ guard: { ...LOCKED } });
    return { ...LOCKED, unlockedUntilMs: 9 };
  };
  await bench.show(<UnlockDialog guard={LOCKED} onUnlocked={ignore} onClose={ignore} />);
  fill('Reason (at least 10 characters, recorded in the audit log)', 'a rollback');
  fill('Type local to confirm', 'local');
  await press('Unlock for 15 minutes');
  expect([bench.posts.length, streamStore.get().guard]).toEqual([1, LOCKED]);
});

it.each([
  [0, 1],
  [1, 0],
])('shows the later of two changes without the stream, if answer %i precedes answer %i', async (...order) => {
  const bench = new PageBench();
  const replies: ((guard: GuardView) => void)[] = [];
  bench.answers['/guard'] = () => new Promise((resolve) => replies.push(resolve));
  await bench.show(<GuardDialog guard={{ ...OPEN, prefixes: ['/a'] }} onClose={ignore} />);
  fireEvent.click(screen.getByLabelText('Stop protecting /a'));
  await press('Locked');
  for (const index of order) {
    replies[index]?.(index === 0 ? OPEN : LOCKED);
    await settle();
  }
  expect(streamStore.get().guard).toEqual(LOCKED);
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

describe('the lock in the frame', () => {
  const unlock = { reason: 'a rollback', ticket: 'T-1' };
  beforeEach(() => {
    const now = vi.spyOn(Date, 'now').mockReturnValue(1_000_000);
    return () => {
      now.mockRestore();
      unlockStep.set(null);
    };
  });

  it('counts down by the server’s clock, and can be extended in its last two minutes', async () => {
    const bench = new PageBench();
    const guard = { ...LOCKED, unlockedUntilMs: 1_125_000 };
    bench.answers['/guard'] = () => ({ ...guard, unlock, unlockedUntilMs: 1_906_000 });
    report({ guard, skewMs: 0 });
    await bench.show(<GuardButton />);
    expect(textOf('guard')).toBe('2:05');
    report({ guard: { ...guard, unlock } });
    expect(textOf('own-lock')).toBe('Unlocked for you2:05Lock now');
    report({ skewMs: 6_000 });
    expect(textOf('own-lock')).toBe('Unlocked for you1:59Extend 15 min');
    await press('Extend 15 min');
    expect(textOf('guard')).toBe('Unlocked for you15:00');
    await press('Lock now');
    expect(bench.posts.map(([, body]) => body)).toEqual([
      { action: 'unlock', name: 'local', ...unlock },
      { action: 'lock' },
    ]);
  });

  it('starts a held write only after the user has unlocked', async () => {
    const [bench, onWrite] = [new PageBench(), vi.fn()];
    bench.answers['/guard'] = () => ({ ...LOCKED, unlock, unlockedUntilMs: 1_900_000 });
    report({ guard: LOCKED });
    await bench.show(
      <>
        <GuardButton />
        <WriteButton icon={Plus} path="/a" onWrite={onWrite}>
          Write
        </WriteButton>
      </>,
    );
    await press('Write');
    expect([textOf('guard'), unlockStep.get()]).toEqual(['Writes: locked', null]);
    report({ guard: { ...LOCKED, unlock } });
    expect(textOf('own-lock')).toBe('Writes lockedUnlock…');
    await press('Write');
    await act(() => vi.dynamicImportSettled());
    await settle();
    expect(onWrite).not.toHaveBeenCalled();
    fill('Reason (at least 10 characters, recorded in the audit log)', 'a rollback');
    fill('Type local to confirm', 'local');
    await press('Unlock for 15 minutes');
    expect([onWrite.mock.calls.length, unlockStep.get()]).toEqual([1, null]);
  });
});
