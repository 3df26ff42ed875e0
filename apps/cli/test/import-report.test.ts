import type { JobView } from '@vivarium/contract';
import { expect, it } from 'vitest';
import { diffLines, endingOf } from '../src/commands/import/import-report.ts';

it.each([
  ['a\n', 'b\n', ['- a', '+ b']],
  ['', 'b\n', ['+ b']],
  ['a\n', '', ['- a']],
])('the diff of %j and %j has no line for the final line break', (before, after, lines) => {
  expect(diffLines(before, after)).toEqual(lines);
});

it('a diff shows a final line break that is the only difference', () => {
  expect(diffLines('a', 'a\n', '\n')).toEqual(['- a', '+ a\\n']);
});

it.each([
  [{ state: 'done' }, null],
  [{ state: 'cancelled' }, 'The undo was canceled.'],
  [{ state: 'cancelled', rejectedBy: 'ops' }, 'ops rejected the undo.'],
  [{ state: 'failed', fault: { code: 'NOAUTH', meaning: 'Not permitted.' } }, 'Not permitted.'],
])('a job with %j ends with %j', (job, ending) => {
  expect(endingOf({ fault: null, ...job } as JobView, 'undo')).toBe(ending);
});
