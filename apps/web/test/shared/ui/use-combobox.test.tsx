// @vitest-environment happy-dom
import { fireEvent, render } from '@testing-library/react';
import { expect, it } from 'vitest';
import { useCombobox } from '../../../src/shared/ui/controls/use-combobox.ts';

it('the arrow keys of a combobox wrap around its rows, and Enter picks the row at the cursor', () => {
  const picked: string[] = [];
  const Field = () => <input {...useCombobox(['a', 'b', 'c'], String, (row) => picked.push(row)).input} />;
  const { getByRole, unmount } = render(<Field />);
  const field = getByRole('combobox');
  for (const key of ['ArrowUp', 'ArrowDown', 'ArrowDown', 'Home']) {
    fireEvent.keyDown(field, { key });
    fireEvent.keyDown(field, { key: 'Enter' });
  }
  expect(picked).toEqual(['c', 'a', 'b', 'b']);
  unmount();
});
