import { expect, it } from 'vitest';
import { unreadTree } from '../../../src/health/rules/tree/unread-tree.ts';
import { judge } from '../rule-bench.ts';

it.each([
  ['/solr', '/kafka', 'checking'],
  ['/prod/solr', '/kafka', 'checking'],
  ['/service/pg', '/', 'checking'],
  ['/kafka/config/users', '/kafka', 'healthy'],
])('names the denied path %s beside an application at %s, in the state %s', (path, root, state) => {
  const facts = { treeWalk: { refused: [path] }, applicationStates: [{ root }] };
  expect(judge(unreadTree, facts)).toMatchObject({
    verdict: { state },
    unchecked: [{ reason: { en: expect.stringContaining(`may not read ${path}.`) } }],
  });
});
