import { expect, it } from 'vitest';
import { nameBelow, targetOf } from '../../../../src/pages/tree/node/typed-paths.ts';

it.each([
  ['/', '/app/x/y', 'app/x/y'],
  ['/app', '/app/x', 'x'],
  ['/app', 'app/x', 'app/x'],
  ['/app', '/apple', 'apple'],
  ['/app', 'x//y/', 'x/y'],
])('below %s, the typed name %s means %s', (parent, typed, name) => {
  expect(nameBelow(parent, typed)).toBe(name);
});

it.each([
  ['/a/b', '/c/', '/c/b'],
  ['/a/b', '/', '/b'],
  ['/a/b', '//c', '/c'],
  ['/', '/', '/'],
])('a copy of %s to %s gets the path %s', (source, typed, target) => {
  expect(targetOf(source, typed)).toBe(target);
});
