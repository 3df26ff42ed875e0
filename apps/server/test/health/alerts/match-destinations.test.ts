import type { DeclaredDestination } from '@vivarium/config';
import { expect, it } from 'vitest';
import { matchDestinations } from '../../../src/health/alerts/match-destinations.ts';

const listOf = (names: string): DeclaredDestination[] =>
  [...names].map((name, index) => ({
    kind: 'webhook',
    url: { text: `http://127.0.0.1/${name}` },
    place: `alerts.to[${index}]`,
  }));

it.each([
  ['unchanged', 'ab', 'ab', [0, 1]],
  ['swapped', 'ab', 'ba', [1, 0]],
  ['added in front', 'ab', 'cab', [1, 2]],
  ['removed', 'ab', 'b', [null, 0]],
  ['edited', 'ab', 'cb', [0, 1]],
  ['listed twice', 'aa', 'a', [0, null]],
])('finds the destinations after a reload: %s', (_, before, after, moves) => {
  expect(matchDestinations(listOf(before), listOf(after))).toEqual(moves);
});
