import { expect, it } from 'vitest';
import { hostOf } from '../src/clients/host-of.ts';

it.each([
  ['10.0.0.7:41234', '10.0.0.7'],
  ['10.0.0.7', '10.0.0.7'],
  ['app.example.com:80', 'app.example.com'],
  ['[::1]:41234', '::1'],
  ['[0:0:0:0:0:0:0:1]:41234', '0:0:0:0:0:0:0:1'],
  ['0:0:0:0:0:0:0:1:41234', '0:0:0:0:0:0:0:1'],
  ['0:0:0:0:0:0:0:1', '0:0:0:0:0:0:0:1'],
])('finds the host of %s', (address, host) => {
  expect(hostOf(address)).toBe(host);
});
