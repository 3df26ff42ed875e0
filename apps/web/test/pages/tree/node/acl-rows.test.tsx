// @vitest-environment happy-dom
import { fireEvent, screen, within } from '@testing-library/react';
import type { AclView } from '@vivarium/contract';
import { expect, it, vi } from 'vitest';
import { AclRows } from '../../../../src/pages/tree/node/acl-rows.tsx';
import { PageBench } from '../../../page-bench.tsx';

const READER = { scheme: 'world', id: 'anyone', perms: 1 };
const OWNER = { scheme: 'ip', id: '127.0.0.1', perms: 31 };
const BITS = { read: 1, write: 2, create: 4, delete: 8, admin: 16 };

/** Shows an ACL, and returns its second row and the listener of its changes. */
async function show(...acl: AclView[]) {
  const onChange = vi.fn();
  await new PageBench().show(<AclRows acl={acl} onChange={onChange} />);
  return { onChange, row: within(screen.getByTestId('acl-rows').children[1] as HTMLElement) };
}

it.each([0, 31])('switches each permission of one entry that has the permissions %i', async (perms) => {
  const { onChange, row } = await show(READER, { ...OWNER, perms });
  for (const [name, bit] of Object.entries(BITS)) {
    const box = row.getByLabelText<HTMLInputElement>(name);
    expect(box.checked).toBe(perms > 0);
    fireEvent.click(box);
    expect(onChange).toHaveBeenLastCalledWith([READER, { ...OWNER, perms: Math.abs(perms - bit) }]);
  }
});

it('changes the id or the scheme of one entry, or removes it', async () => {
  const { onChange, row } = await show(READER, OWNER);
  fireEvent.change(row.getByRole('textbox'), { target: { value: '::1' } });
  for (const value of ['digest', 'world']) fireEvent.change(row.getByRole('combobox'), { target: { value } });
  fireEvent.click(row.getByRole('button'));
  expect(onChange.mock.calls.flat()).toEqual([
    [READER, { ...OWNER, id: '::1' }],
    [READER, { ...OWNER, scheme: 'digest', id: '' }],
    [READER, { ...OWNER, scheme: 'world', id: 'anyone' }],
    [READER],
  ]);
});
