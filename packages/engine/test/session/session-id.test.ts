import type { SessionId, Zxid } from '@vivarium/jute';
import { describe, expect, test } from 'vitest';
import { firstSessionId, nextSessionId } from '../../src/session/session-id.ts';
import { SessionTable } from '../../src/session/session-table.ts';

describe('SE1 session ids', () => {
  test('SE1 session ids contain the server id, 40 bits of time and a 16-bit counter', () => {
    expect(firstSessionId(1, 0x12345678)).toBe(0x0100_1234_5678_0000n);
    expect(nextSessionId(0x0100_1234_5678_0000n as SessionId)).toBe(0x0100_1234_5678_0001n);
  });

  test('SE1 session ids are greater after a restart than before, whatever the clock says', () => {
    const first = firstSessionId(1, 1_700_000_000_000);
    const million = (first + 1_000_000n) as SessionId;
    // The ids after `first` may have been assigned before the restart. They must not be reused, because their clients
    // still know the passwords.
    const second = lifeAfter(first, 1_000_007);
    expect(second > million).toBe(true);
    expect(second >> 56n).toBe(1n);
    // Restart again after 900 more sessions were opened and closed. `first` is still the only recovered session.
    expect(lifeAfter(first, 1_000_907) >= second + 900n).toBe(true);
  });

  test('SE1 session ids keep the low bits of a time that does not fit', () => {
    expect(firstSessionId(1, 1_700_000_000_000)).toBe(
      0x0100_0000_0000_0000n | ((1_700_000_000_000n & 0xff_ffff_ffffn) << 16n),
    );
  });

  test('SE1 session ids are negative for server ids above 127, and never equal the mark of containers', () => {
    expect(firstSessionId(254, 0)).toBe(-0x0200_0000_0000_0000n);
    expect(firstSessionId(128, 0)).toBe(-(1n << 63n) + 1n);
  });
});

/**
 * Returns the first id that a server assigns after a restart with one recovered session and a clock that is far behind.
 */
function lifeAfter(recovered: SessionId, lastZxid: number): SessionId {
  const table = new SessionTable(1, 2000, new Map([[recovered, 10_000]]));
  table.start(0, 1_600_000_000_000, lastZxid as Zxid);
  return table.create(10_000, 0).id;
}
