// @vitest-environment happy-dom

import { QueryClientProvider } from '@tanstack/react-query';
import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/react';
import {
  FAULT_TEXTS,
  type ProposedChange,
  type ZnodeMeaning,
  type ZnodeMeanings,
  type ZnodeRisk,
} from '@vivarium/contract';
import { afterEach, expect, it, vi } from 'vitest';
import { createQueryClient } from '../../../src/shared/api/query-client.ts';
import { ConsentFields, useConsent } from '../../../src/shared/confirmation/consent.tsx';
import { ImpactNote } from '../../../src/shared/impact/impact.tsx';
import { useImpactCheck } from '../../../src/shared/impact/use-impact.ts';
import { text } from '../../pages/applications/samples.ts';
import { impactOf } from './impact-of.ts';

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
});

const meaning = (risk: ZnodeRisk): ZnodeMeaning => ({
  ...{ id: 'solr:/a/solr', name: text('Solr'), root: '/a/solr', text: text('Solr: a collection.') },
  ifDeleted: { risk, text: text('Effect of a delete.') },
  ifChanged: { risk: 'harmful', text: text('Effect of a save.') },
  ifAclChanged: { risk: 'harmful', text: text('Effect of an ACL.') },
  command: 'bin/solr delete -c orders',
});

function Form({ path, change }: { readonly path: string | null; readonly change: ProposedChange }) {
  const check = useImpactCheck(path === null ? [] : [path], change);
  const consent = useConsent([check.confirmations], { path: path ?? '/' });
  return (
    <>
      <ImpactNote check={check} />
      <ConsentFields consent={consent} />
      <input type="submit" disabled={check.isPending || !consent.isGiven} />
    </>
  );
}

const isReady = () => document.querySelector('[type=submit]:not([disabled])') !== null;
const note = () => screen.queryByTestId('meaning-note')?.textContent ?? '';
const type = (value: string) =>
  fireEvent.change(screen.getByLabelText('Type orders to confirm'), { target: { value } });

async function show(meanings: ZnodeMeanings | null, change: ProposedChange, isHarmful = true) {
  const answer = meanings && (isHarmful ? impactOf(meanings, change) : impactOf(meanings));
  const fault = { code: 'INTERNAL', ...FAULT_TEXTS.INTERNAL };
  vi.stubGlobal('fetch', async () => Response.json(answer ?? fault, { status: answer ? 200 : 500 }));
  const client = createQueryClient();
  const { rerender } = render(<Form path="/a/orders" change={change} />, {
    wrapper: ({ children }) => <QueryClientProvider client={client}>{children}</QueryClientProvider>,
  });
  expect(isReady()).toBe(false);
  await waitFor(() => expect(note()).not.toContain('Checking'));
  return rerender;
}

it('allows a harmful delete once the name is typed, and names the application’s own command', async () => {
  await show({ own: meaning('harmful'), below: [] }, 'delete');
  expect(note()).toMatch(/If you delete it: Effect of a delete\..*bin\/solr delete -c orders/);
  type('order');
  expect(isReady()).toBe(false);
  type('orders');
  expect(isReady()).toBe(true);
});

it('asks for the name again at the next save', async () => {
  const rerender = await show({ own: meaning('safe'), below: [] }, 'save');
  expect(note()).toBe('Solr: a collection. If you change it: Effect of a save.');
  type('orders');
  rerender(<Form path={null} change="save" />);
  rerender(<Form path="/a/orders" change="save" />);
  expect(await screen.findByLabelText('Type orders to confirm')).toHaveProperty('value', '');
});

it('neither asks for the name nor promises safety when a file that users edit is saved', async () => {
  const ifChanged = { risk: 'safe', text: text('Effect of a save.') } as const;
  await show({ own: { ...meaning('harmful'), ifChanged }, below: [] }, 'save', false);
  expect([note(), isReady()]).toEqual(['Solr: a collection. If you change it: Effect of a save.', true]);
});

it.each([
  ['a leftover', { own: meaning('safe'), below: [] }, 'delete', /This change is safe/, true],
  ['a znode of no application', { own: null, below: [] }, 'delete', /^$/, true],
  [
    'a subtree with an application',
    { own: null, below: [meaning('harmful')] },
    'delete',
    /includes Solr at \/a\/solr/,
    false,
  ],
  ['the ACL of its parent alone', { own: null, below: [meaning('harmful')] }, 'acl', /^$/, true],
  [
    'the ACLs of that subtree',
    { own: null, below: [meaning('harmful')] },
    'aclBelow',
    /Effect of an ACL/,
    false,
  ],
  ['a znode whose meaning cannot be read', null, 'delete', /could not determine/, false],
] satisfies [string, ZnodeMeanings | null, ProposedChange, RegExp, boolean][])(
  'says what changing %s does, and asks for the name only if that may do harm',
  async (_, answer, change, said, isFree) => {
    await show(answer, change, !isFree);
    expect(note()).toMatch(said);
    expect([isReady(), screen.queryByLabelText('Type orders to confirm') === null]).toEqual([isFree, isFree]);
  },
);
