import type { LocalText, OutlineApplication, RecognisedApplication } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { describe, pageOf, treeProblemOf } from '../../../src/pages/overview/describe.ts';
import { en } from '../../../src/pages/overview/en.ts';
import type { TreeProblem } from '../../../src/pages/overview/tree-problem.ts';
import { en as common } from '../../../src/shared/i18n/en.ts';
import { translate } from '../../../src/shared/i18n/message.ts';
import { application, text } from '../applications/samples.ts';

const at = (path: string, recognised: RecognisedApplication[]) => {
  const subtree = { path, recipe: null, znodes: null } as OutlineApplication;
  return describe(subtree, recognised, false, translate(en), (each: LocalText) => each.en, translate(common));
};
const trouble = (path: string, application: string) => ({ path, application }) as TreeProblem;

it('links a subtree on the Overview to the page of its application that has a problem', () => {
  const description = at('/apps', [application('solr', '/apps/a'), application('solr', '/apps/b')]);
  const worst = treeProblemOf([trouble('/apps/b', 'solr:/apps/b')], '/apps', description);
  expect(pageOf(description, worst)?.search).toEqual({ app: 'solr:/apps/b' });
  expect(pageOf(description, null)?.search).toEqual({ app: 'solr:/apps/a' });
  expect(pageOf(at('/other', []), null)).toBeNull();
});

it('shows an application at / and its problem on the subtree of its clients only', () => {
  const client = { session: 's', role: 'broker', name: '1', path: '/brokers/ids/1', impact: text('') };
  const kafka = [application('kafka', '/', { clients: [client] })];
  const troubles = [trouble('/', 'kafka:/')];
  expect(at('/brokers', kafka).sentence).toBe('It runs.');
  expect(treeProblemOf(troubles, '/brokers', at('/brokers', kafka))).toBe(troubles[0]);
  expect(treeProblemOf(troubles, '/mine', at('/mine', kafka))).toBeNull();
});
