import { expect, it } from 'vitest';
import { namesInSource } from './names.ts';

/** Storage keys, and the names of the files and the channel that released pages used. Never remove an entry. */
const NAMES = [
  'vivarium-audit.jsonl',
  'vivarium-entered',
  'vivarium-failover',
  'vivarium.language',
  'vivarium.motion',
  'vivarium.rail',
  'vivarium.shell',
  'vivarium.theme',
];

it('the web app still uses the browser storage keys of earlier releases', () => {
  expect(new Set(namesInSource(NAMES))).toEqual(new Set(NAMES));
});
