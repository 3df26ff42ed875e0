import { expect, it } from 'vitest';
import { explainDecision, rowsOf, whoIs } from '../../../src/auth/access/explain.ts';
import { declared, line, signedIn, TestSettings } from './team.ts';

const team = new TestSettings(
  [declared('pay', { tag: 'PROD' }), declared('orders', { tag: 'PROD' }), declared('solr')],
  [
    line('viewer', ['group:developers'], ['*']),
    line('operator', ['group:payments-sre'], ['pay']),
    line('editor', ['group:payments'], ['orders'], ['/config']),
    line('admin', ['user:ada@example.com', 'user:tom@example.com'], ['*']),
  ],
).current();
const { person: mira } = signedIn('user:mira', 'developers', 'payments', 'payments-sre', 'all-staff');
const ada = { ...signedIn('user:ada@example.com').person, groups: [], seenMs: 5_000 };
const known = { people: [ada], isHere: () => true, showsSeen: true };
const ask = (right: 'reveal' | 'edit' | 'view', ensemble: string, path?: string) =>
  explainDecision(team, mira, { right, ensemble, path }, known);

it('a refusal names the group, the line, the missing role and who can help', () => {
  const { isAllowed, steps, helpers } = ask('reveal', 'pay', '/secrets/card');
  expect(isAllowed).toBe(false);
  expect(steps).toEqual([
    { kind: 'name', isMet: true, name: 'group:payments-sre' },
    { kind: 'line', isMet: true, role: 'operator', line: 2 },
    { kind: 'role', isMet: false, role: 'admin' },
  ]);
  expect(helpers.map(({ name, role, seenMs, isHere }) => [name, role, seenMs, isHere])).toEqual([
    ['ada@example.com', 'admin', 5_000, true],
    ['tom@example.com', 'admin', null, false],
  ]);
});

it('an answer about a write names the paths of the line', () => {
  expect(ask('edit', 'orders', '/config/x').isAllowed).toBe(true);
  const { isAllowed, steps } = ask('edit', 'orders', '/locks');
  expect([isAllowed, steps.at(-1)]).toEqual([false, { kind: 'path', isMet: false, below: ['/config'] }]);
  expect(ask('view', 'orders', '/locks').isAllowed).toBe(true);
});

it('ensembles with the same rights share a row, and unused groups are listed', () => {
  expect(rowsOf(team, mira).map(({ role, ensembles }) => [role, ensembles.map(({ name }) => name)])).toEqual([
    ['operator', ['pay']],
    ['editor', ['orders']],
    ['viewer', ['solr']],
  ]);
  expect(whoIs(team, mira)?.unusedGroups).toEqual(['all-staff']);
  const { person: stranger } = signedIn('user:x', 'all-staff');
  expect(
    explainDecision(team, stranger, { right: 'view', ensemble: 'pay', path: undefined }, known).steps,
  ).toEqual([{ kind: 'name', isMet: false, name: null }]);
});
