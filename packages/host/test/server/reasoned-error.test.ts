import { englishReason } from '@vivarium/engine';
import { expect, it } from 'vitest';
import { ReasonedError, reasonOfError } from '../../src/server/reasoned-error.ts';

it('wraps an error in the given reason code, and keeps its message', () => {
  const reason = reasonOfError(new Error('out of memory'), 'memberFailed');
  expect(reason).toEqual({ code: 'memberFailed', error: 'out of memory' });
  expect(englishReason(reason)).toBe('the member stopped after an error: out of memory');
});

it('keeps the reason that an error already has', () => {
  const error = new ReasonedError({ code: 'diskFailed' });
  expect(reasonOfError(error, 'memberFailed')).toEqual({ code: 'diskFailed' });
});
