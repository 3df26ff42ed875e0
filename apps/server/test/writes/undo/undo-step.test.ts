import type { SessionId, Stat, Zxid } from '@vivarium/jute';
import { expect, it } from 'vitest';
import { NO_STAT } from '../../../src/writes/jobs/read-subtree.ts';
import { isUnheard, unheardCreate } from '../../../src/writes/undo/undo-step.ts';

it.each<[string, boolean, string, Partial<Stat>]>([
  ['that it made', true, 'sent', {}],
  ['that existed before', false, 'sent', { czxid: 7 as Zxid }],
  ['with other data', false, 'other', {}],
  ['that was written since', false, 'sent', { version: 1 }],
  ['of another session', false, 'sent', { ephemeralOwner: 5n as SessionId }],
])('the undo of a create without a reply deletes a znode %s: %s', (_, deletes, data, facts) => {
  const step = unheardCreate('/a', Buffer.from('sent'), 7);
  expect(isUnheard(step, Buffer.from(data), { ...NO_STAT, czxid: 8 as Zxid, ...facts })).toBe(deletes);
});
