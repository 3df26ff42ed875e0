import type { RecipeView } from '@vivarium/contract';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Masks } from '../../../../src/auth/access/masks.ts';
import { rulesNow } from '../../../../src/auth/access/rules.ts';
import { Attention } from '../../../../src/health/attention/attention.ts';
import { longLockCheck } from '../../../../src/health/attention/long-locks.ts';
import { surveyCheck } from '../../../../src/health/attention/survey-check.ts';
import { Hub } from '../../../../src/stream/hub.ts';
import { declared, TestSettings } from '../team.ts';

it('reports only changes of the masks, and keeps those of an ensemble that is removed from the file', () => {
  const team = new TestSettings([declared('pay', { mask: ['/old'] })], []);
  const masks = new Masks(
    () => rulesNow(team, 'pay', null),
    () => team.current().ensembles[0]?.mask,
  );
  const affected: string[][] = [];
  team.onChange(() => masks.update());
  masks.onChange((isAffected) => affected.push(['/', '/old', '/new', '/other'].filter(isAffected)));
  team.grant([]);
  team.change({ ensembles: [declared('pay', { mask: ['/new'] })] });
  team.change({ ensembles: [] });
  expect(affected).toEqual([['/', '/old', '/new']]);
  expect(['/old', '/new/key'].map(masks.hides)).toEqual([false, true]);
});

it("drops the name of a lock's holder from the problems when the masks change", async () => {
  const hub = new Hub(() => 3_600_000);
  const holders = [{ name: 'lock-0', text: 'a secret', session: null, heldSinceMs: 0 }];
  const lock = { path: '/lock', facts: { kind: 'lock', holders, waiters: [{}] } } as unknown as RecipeView;
  const survey = surveyCheck(async () => ({ locks: [lock], queues: [], large: [] }));
  await survey.run(hub.nowMs);
  const attention = new Attention(hub, [survey, longLockCheck(() => survey.findings(hub.nowMs).locks)]);
  onTestFinished(() => {
    attention.close();
    hub.close();
  });
  attention.refresh();
  await vi.waitFor(() => expect(attention.items).toMatchObject([{ holder: 'a secret' }]));
  attention.forgetValues();
  expect([attention.items, survey.findings(hub.nowMs).locks]).toEqual([[], []]);
});
