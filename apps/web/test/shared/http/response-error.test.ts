import { expect, it } from 'vitest';
import { responseError } from '../../../src/shared/http/fault.ts';

it.each([
  [413, 'PROXY_BODY_LIMIT'],
  [500, 'INTERNAL'],
  [502, 'UNREACHABLE'],
  [504, 'PROXY_TIMEOUT'],
])('reads status %i as %s only if Vivarium sent no fault', (status, code) => {
  const own = { code: 'OWN', meaning: 'a', next: 'b' };
  expect(responseError(status, own).fault).toBe(own);
  for (const body of [null, { message: 'of a gateway' }])
    expect(responseError(status, body).fault.code).toBe(code);
});
