import { describe, expect, it } from 'vitest';
import type { Live } from '../../../src/shared/stores/live.ts';
import { writeBlockOf } from '../../../src/shared/stores/write-block.ts';
import { ensemble, lost } from '../../pages/ensemble/members.ts';

const live = (facts: Partial<Live>): Live => ({
  link: { state: 'live' },
  heardAtMs: 0,
  skewMs: 0,
  ensemble: ensemble(),
  events: [],
  txnBuckets: [],
  jobs: [],
  fileProblems: [],
  guard: null,
  ...facts,
});

describe('reason why writing is off', () => {
  it('distinguishes a lost quorum, a lost session and a lost server', () => {
    const client = { state: 'lost', session: null, sinceMs: 0 } as const;
    expect(writeBlockOf(live({}))).toBeNull();
    expect(writeBlockOf(live({ ensemble: lost() }))).toBe('write.noQuorum');
    expect(writeBlockOf(live({ ensemble: ensemble({ client }) }))).toBe('write.noSession');
    expect(writeBlockOf(live({ link: { state: 'stale' } }))).toBe('write.noServer');
    const locked = { connection: 'a', mode: 'locked', unlockedUntilMs: null, prefixes: [] } as const;
    expect(writeBlockOf(live({ guard: { ...locked, prefixes: [] } }))).toBe('write.locked');
    expect(writeBlockOf(live({ guard: { ...locked, prefixes: [], unlockedUntilMs: 1 } }))).toBeNull();
    const mark = { zxid: '0x1', node: null };
    const doubt = { expected: mark, found: mark };
    expect(writeBlockOf(live({ guard: { ...locked, prefixes: [], doubt } }))).toBe('write.otherTree');
  });
});
