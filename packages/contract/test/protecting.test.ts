import { expect, it } from 'vitest';
import { protectingPrefix } from '../src/index.ts';

it('a protected prefix includes everything below it, but not paths that start alike', () => {
  const prefixes = ['/zookeeper', '/test'];
  expect(protectingPrefix(prefixes, '/test')).toBe('/test');
  expect(protectingPrefix(prefixes, '/test/a')).toBe('/test');
  expect(protectingPrefix(prefixes, '/test2')).toBeNull();
  expect(protectingPrefix(['/'], '/a')).toBe('/');
});
