import type { RecipeView } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { Masks } from '../../../../src/auth/access/masks.ts';
import { rulesNow } from '../../../../src/auth/access/rules.ts';
import { heldLock } from '../../../../src/health/rules/applications/held-lock.ts';
import { RuleBench, recipeDeps } from '../../../health/rule-bench.ts';
import { declared, TestSettings } from '../team.ts';

it('reports only changes of the masks, and keeps those of an ensemble that is removed from the file', () => {
  const team = new TestSettings([declared('pay', { mask: ['/old'] })], []);
  const masks = new Masks(
    () => rulesNow(team, 'pay', null),
    () => team.current().ensembles[0],
  );
  const affected: string[][] = [];
  team.onChange(() => masks.update());
  masks.onChange((isAffected) => affected.push(['/', '/old', '/new', '/other'].filter(isAffected)));
  team.grant([]);
  team.change({ ensembles: [declared('pay', { mask: ['/new'] })] });
  team.change({ ensembles: [] });
  expect(affected).toEqual([['/', '/old', '/new']]);
  expect(['/old', '/new/key'].map(masks.hasMask)).toEqual([false, true]);
});

it("drops the name of a lock's holder from the problems when the masks change", async () => {
  const holders = [{ name: 'lock-0', text: 'a secret', session: null, token: '1', number: 0, sinceMs: 0 }];
  const lock = { path: '/lock', facts: { kind: 'lock', holders, waiters: [{}] } } as unknown as RecipeView;
  const bench = new RuleBench(
    heldLock,
    recipeDeps(() => [lock]),
  );
  expect(await bench.run(3_600_000)).toHaveLength(1);
  expect(
    JSON.stringify(Object.values(heldLock.needs).map((each) => bench.facts.latest(each).value)),
  ).toContain('a secret');
  // Findings go to alert channels and reports, so they never have it.
  expect(JSON.stringify(bench.findings)).not.toContain('a secret');
  bench.facts.forgetValues();
  expect(Object.values(heldLock.needs).map((each) => bench.facts.latest(each).value)).toEqual([undefined]);
});
