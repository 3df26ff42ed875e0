// @vitest-environment happy-dom
import { act, cleanup, fireEvent, renderHook } from '@testing-library/react';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { useTimeCursor } from '../../../src/pages/metrics/use-time-cursor.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  cleanup();
  vi.useRealTimers();
});

function cursorAt(at: string | undefined) {
  const go = vi.fn();
  const { result } = renderHook(() => useTimeCursor({ fromMs: 0, stepMs: 10_000, count: 10 }, 9, at, go));
  return { result, go };
}

it.each([
  [undefined, null],
  ['75000', 75_000],
])('shows the time under the pointer only until it leaves, with cursor=%s', (at, afterMs) => {
  const { result, go } = cursorAt(at);
  act(() => result.current.point(32_000, false));
  act(() => void vi.runAllTimers());
  expect(result.current.atMs).toBe(32_000);
  expect(go).not.toHaveBeenCalled();
  act(() => result.current.leave());
  expect(result.current.atMs).toBe(afterMs);
});

it('moves by key from the time under the pointer, and keeps that time in the URL', () => {
  const { result, go } = cursorAt(undefined);
  act(() => result.current.point(32_000, false));
  fireEvent.keyDown(document.body, { key: 'ArrowLeft' });
  fireEvent.keyDown(document.body, { key: 'ArrowLeft' });
  expect(result.current.atMs).toBe(15_000);
  act(() => result.current.leave());
  act(() => void vi.runAllTimers());
  expect(go.mock.calls).toEqual([[{ cursor: '15000' }, true]]);
  act(() => result.current.point(32_000, false));
  fireEvent.keyDown(document.body, { key: 'Escape' });
  expect(result.current.atMs).toBeNull();
});
