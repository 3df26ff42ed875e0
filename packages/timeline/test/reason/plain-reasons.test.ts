import { describe, expect, it } from 'vitest';
import { plainReason, type Reason, readableReason } from '../../src/index.ts';
import { RELEASED_TEXTS } from './released-texts.ts';

describe('plain English texts of reasons', () => {
  it.each(Object.entries(RELEASED_TEXTS))('keep every number of %s', (code, texts) => {
    for (const [facts, cause] of texts) {
      const text = plainReason({ code, ...facts } as Reason) ?? cause;
      for (const number of cause.match(/\d+/g) ?? []) expect(text).toContain(number);
      expect(text).not.toMatch(/undefined|\[object/);
    }
  });

  it('reword a cause inside another one', () => {
    expect(plainReason({ code: 'leaderLinkClosed', why: { code: 'linkSilent' } })).toBe(
      'lost the connection to the leader: the connection was idle for too long',
    );
  });

  it('are used in logs, with the `cause` text as fallback', () => {
    expect(readableReason({ code: 'notLeading' })).toBe('this member is not the leader');
    expect(readableReason({ code: 'sessionExpired' })).toBe('session expired');
  });

  it.each(Object.entries(RELEASED_TEXTS))('use the current terms for %s', (code, texts) => {
    for (const [facts] of texts)
      expect(readableReason({ code, ...facts } as Reason)).not.toMatch(/\banswer|listens at|demand|\bour\b/);
  });

  it('are null if the `cause` text is clear', () => {
    expect(plainReason({ code: 'sessionExpired' })).toBeNull();
    expect(plainReason({ code: 'leaderUnreachable', why: { code: 'tlsClosed' } })).toBeNull();
  });
});
