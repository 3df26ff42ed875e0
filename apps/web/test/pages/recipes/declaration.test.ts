import type { RecipeView } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { declarationOf } from '../../../src/pages/recipes/declaration.ts';

const buildDeclaration = (path: string, kind: string, total = 3) =>
  declarationOf({ path, facts: { kind, total } as RecipeView['facts'] })?.split('\n');

it('declares an election or a group as an application at its parent, and no other recipe', () => {
  expect(buildDeclaration('/billing/leader', 'election')).toEqual([
    'applications:',
    '  - name: "billing"',
    '    root: "/billing"',
    '    election: "/billing/leader"',
  ]);
  expect(buildDeclaration('/billing/workers', 'group')?.[3]).toBe(
    '    members: { path: "/billing/workers", atLeast: 3 }',
  );
  expect(buildDeclaration('/billing/locks', 'lock')).toBeUndefined();
});

it('declares neither the root / nor a group that needs no member', () => {
  expect(buildDeclaration('/workers', 'group', 0)?.slice(2)).toEqual([
    '    root: "/workers"',
    '    members: { path: "/workers", atLeast: 1 }',
  ]);
});

it('quotes any path for YAML, and makes a name of one line and at most 63 characters', () => {
  expect(buildDeclaration('/ a: "b" #\\\u2028/e', 'election')?.slice(1, 3)).toEqual([
    String.raw`  - name: "a: \"b\" #\\"`,
    String.raw`    root: "/ a: \"b\" #\\\u2028"`,
  ]);
  expect(buildDeclaration(`/${'x'.repeat(70)}`, 'election')?.[1]).toBe(`  - name: "${'x'.repeat(63)}"`);
  expect(buildDeclaration('/ ', 'election')?.[1]).toBe('  - name: "application"');
});
