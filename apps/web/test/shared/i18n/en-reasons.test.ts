import type { Reason } from '@vivarium/timeline';
import { describe, expect, it } from 'vitest';
import { RELEASED_TEXTS } from '../../../../../packages/timeline/test/reason/released-texts.ts';
import { plainReason } from '../../../src/shared/i18n/en-reasons.ts';

describe('English texts of causes on the page', () => {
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

  it('leave clear causes to the server', () => {
    expect(plainReason({ code: 'sessionExpired' })).toBeNull();
    expect(plainReason({ code: 'leaderUnreachable', why: { code: 'tlsMissing' } })).toBeNull();
  });
});
