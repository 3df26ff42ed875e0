import { isSessionLate } from '@vivarium/contract';
import { describe, expect, it } from 'vitest';
import { expiresInS } from '../../../src/pages/sessions/answers.ts';
import { sessionView } from './session-view.ts';

describe('expiry of a session', () => {
  it('counts down only if the client was late when the list was read', () => {
    const session = sessionView({ timeoutMs: 6_000, expiresMs: 10_000 });
    expect([isSessionLate(session, 8_000), expiresInS(session, 8_000, 9_500)]).toEqual([false, 2]);
    expect([isSessionLate(session, 8_001), expiresInS(session, 8_001, 9_500)]).toEqual([true, 1]);
    expect(expiresInS(session, 8_001, 11_000)).toBe(0);
    expect(expiresInS(sessionView({ expiresMs: null }), 0, 0)).toBeNull();
  });
});
