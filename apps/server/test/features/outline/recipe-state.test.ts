import type { RecipeView } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { recipeStateOf } from '../../../src/features/outline/recipe-state.ts';

it.each([
  [['a', 'b', 'c'], 3, {}],
  [['a', 'a', 'a'], 3, { sessions: 1 }],
  [['a', 'a', 'b'], 900, { sessions: null }],
])('describes a group with the sessions %j and %i members by %j', (sessions, total, shared) => {
  const facts = { kind: 'group', members: sessions.map((session) => ({ session })), total };
  const state = recipeStateOf([{ path: '/workers', facts } as RecipeView]);
  expect(state).toEqual({ kind: 'group', path: '/workers', members: total, ...shared });
});
