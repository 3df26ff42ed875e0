// @vitest-environment happy-dom
import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, expect, it, vi } from 'vitest';
import { TypedAhead } from '../../../src/shared/ui/keyboard/typed-ahead.tsx';

afterEach(cleanup);

it.each([
  ['x y', '/a/xy'],
  ['^a x', 'x'],
  ['End Backspace r', '/a/poor'],
  ['Delete Enter', '/a/'],
])('applies the early keys %s to the selected text, and not to the page', async (keys, expected) => {
  const onKeyDown = vi.fn();
  render(<input defaultValue="/a/pool" onKeyDown={onKeyDown} />);
  const field = screen.getByRole<HTMLInputElement>('textbox');
  const loading = render(<TypedAhead onCancel={undefined} />);
  for (const key of keys.split(' '))
    fireEvent.keyDown(field, { key: key.replace('^', ''), ctrlKey: key.startsWith('^') });
  field.focus();
  field.setSelectionRange(3, 7);
  loading.unmount();
  await Promise.resolve();
  expect([field.value, onKeyDown.mock.calls]).toEqual([expected, []]);
});
