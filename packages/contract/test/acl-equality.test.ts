import { describe, expect, it } from 'vitest';
import { isMaskedAcl, isSameAcl } from '../src/tree/acl-equality.ts';

const anyone = { scheme: 'world', id: 'anyone', perms: 1 };
const digest = (id: string) => ({ scheme: 'digest', id, perms: 31 });

describe('isSameAcl', () => {
  it('ignores the order and the repetition of entries', () => {
    expect(isSameAcl([anyone, digest('ann:h1')], [digest('ann:h1'), anyone, anyone])).toBe(true);
  });

  it('notices other permissions and another password', () => {
    expect(isSameAcl([anyone], [{ ...anyone, perms: 3 }])).toBe(false);
    expect(isSameAcl([digest('ann:h1')], [digest('ann:h2')])).toBe(false);
  });

  it('compares only the user names if one side is masked', () => {
    expect(isSameAcl([digest('ann:h1')], [digest('ann:x')])).toBe(true);
    expect(isSameAcl([digest('ann:h1')], [digest('bob:x')])).toBe(false);
  });
});

describe('ACL', () => {
  it('is recognized as masked, so that it is not written back', () => {
    expect(isMaskedAcl([anyone, digest('ann:aLyk5E2nXgPZBHhPL+5pRTG2Rqg=')])).toBe(false);
    expect(isMaskedAcl([digest('ann:x')])).toBe(true);
  });
});
