import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { EndedSession } from '@vivarium/contract';
import { OpCode, type SessionId, type Zxid } from '@vivarium/jute';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { EndedSessions, type EndedSessionsOptions } from '../../../src/features/sessions/ended-sessions.ts';
import { SessionAliases } from '../../../src/storage/session-aliases.ts';

const NOW_MS = 1_800_000_000_000;
const HELD: Readonly<Record<string, readonly string[]>> = {
  1: ['/kafka/brokers/ids/9'],
  3: ['/vivarium/canary'],
  4: ['/secret'],
};
const BROKER: EndedSession['client'] = { role: 'broker', name: '9', certainty: 'certain' };

let dir: string;
let aliases: SessionAliases;
beforeAll(async () => {
  dir = await mkdtemp(join(tmpdir(), 'vivarium-ended-'));
  aliases = await SessionAliases.open(join(dir, 'alias.key'));
});
afterAll(() => rm(dir, { recursive: true }));

function observed(): EndedSessions {
  const transactions = {
    listen: () => undefined,
    tree: { ephemeralsOf: (id: bigint) => HELD[String(id)] ?? [] },
    reader: { maySee: (path: string) => path !== '/secret' },
  } as unknown as EndedSessionsOptions['transactions'];
  const clientOf = (alias: string) => (alias === aliases.of(1n) ? BROKER : null);
  return new EndedSessions({
    transactions,
    aliases,
    isOwn: (id) => id === 3n,
    clientOf,
    wallMs: () => NOW_MS,
  });
}

function end(ended: EndedSessions, id: bigint, cxid: number, agoMs = 0): void {
  const header = { sessionId: id as SessionId, cxid, zxid: 1 as Zxid, timeMs: NOW_MS - agoMs };
  ended.before({
    header: { ...header, type: OpCode.closeSession },
    body: { type: OpCode.closeSession, paths2Delete: null },
    digest: null,
  });
}

it('lists clients that held ephemeral nodes, the latest first', () => {
  const ended = observed();
  expect(ended.view(true)).toBeNull();
  end(ended, 1n, 0, 90_000_000);
  end(ended, 1n, 0, 5_000);
  end(ended, 2n, 0); // Held nothing.
  end(ended, 3n, 0); // The dashboard's own.
  end(ended, 4n, 7);
  const view = ended.view(true);
  expect(view?.sinceMs).toBe(NOW_MS - 86_400_000);
  expect(view?.sessions).toMatchObject([
    { id: '0x4', how: 'closed', client: null, paths: [], ephemeralCount: 1 },
    { id: '0x1', how: 'expired', client: BROKER, paths: ['/kafka/brokers/ids/9'], ephemeralCount: 1 },
  ]);
});

it('hides ids from users who may not end sessions', () => {
  const ended = observed();
  end(ended, 1n, 0);
  expect(ended.view(false)?.sessions).toMatchObject([{ id: null, alias: aliases.of(1n) }]);
});
