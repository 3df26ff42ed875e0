import { expect, it } from 'vitest';
import { unreadTree } from '../../../src/health/rules/tree/unread-tree.ts';
import { judge } from '../rule-bench.ts';

it.each([
  ['/billing', true],
  ['/prod/solr', true],
  ['/kafka/config/users/ann', undefined],
])('names the private znode %s, and calls the ensemble healthy', (path, isPartial) => {
  const health = judge(unreadTree, { treeWalk: { refused: [path] }, applicationStates: [] });
  expect(health.unchecked[0]?.gaps?.[0]?.code).toBe(isPartial ? 'private' : 'secret');
  expect(health).toMatchObject({
    verdict: { state: 'healthy' },
    unchecked: [{ reason: { en: expect.stringContaining(`does not have permission to read ${path}.`) } }],
  });
});
