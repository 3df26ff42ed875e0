import { expect, it } from 'vitest';
import { isLoopback } from '../src/loopback.ts';

it.each([
  ['127.0.0.1', true],
  ['127.9.9.9', true],
  ['::1', true],
  ['localhost', true],
  ['10.0.0.7', false],
  ['0.0.0.0', false],
  ['fe80::1', false],
])('knows whether only this machine can reach %s: %s', (address, expected) => {
  expect(isLoopback(address)).toBe(expected);
});
