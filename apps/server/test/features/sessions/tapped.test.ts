import type { ReplicaSession } from '@vivarium/observe';
import { expect, it } from 'vitest';
import { FourLetterClient } from '../../../src/source/four-letter/ask-members.ts';
import { SessionSources } from '../../../src/source/sessions/session-sources.ts';

const SESSIONS = new Map<bigint, ReplicaSession>([
  [-1n, { timeoutMs: 6_000, ephemerals: ['/a'], hidden: 0 }],
  [2n, { timeoutMs: 30_000, ephemerals: ['/b'], hidden: 1 }],
]);

it('lists sessions from the observer tap if no member reports any', async () => {
  const fourLetter = new FourLetterClient({ members: [] });
  const found = await new SessionSources({ fourLetter, tapped: () => SESSIONS }).read(false);
  expect([...found.sessions.values()]).toMatchObject([
    { id: 0xffff_ffff_ffff_ffffn, timeoutMs: 6_000, ephemerals: ['/a'], connection: null, expiresMs: null },
    // One ephemeral node of this session is hidden from the dashboard. Expect null rather than an incomplete list.
    { id: 2n, timeoutMs: 30_000, ephemerals: null },
  ]);
  expect(found.sources).toEqual([{ name: 'tap', members: [] }]);
  const none = await new SessionSources({ fourLetter }).read(false);
  expect([none.sessions.size, none.sources]).toEqual([0, []]);
});
