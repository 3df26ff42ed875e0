import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import type { CreateResult, Right } from '@vivarium/contract';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { rulesOfOne } from '../../../src/auth/access/rules.ts';
import { EnsembleClients } from '../../../src/source/connection/ensemble-clients.ts';
import { AuditLog } from '../../../src/storage/audit/audit-log.ts';
import { SessionAliases } from '../../../src/storage/session-aliases.ts';
import { GuardedWrites } from '../../../src/writes/guard/guarded-writes.ts';
import { SafeMode } from '../../../src/writes/guard/safe-mode.ts';
import { ShellSessions } from '../../../src/writes/shell/shell-sessions.ts';
import { Asker } from '../../asker.ts';
import { auditText } from '../../audit-text.ts';
import { startTestDashboard, type TestDashboard } from '../../dashboard.ts';
import { SlowLink } from '../../slow-link.ts';

const DELAY_MS = 30;
let page: TestDashboard;
let other: ZooKeeper;

beforeAll(async () => {
  page = await startTestDashboard({ delayMs: DELAY_MS });
  other = new ZooKeeper(page.member);
  await other.connect();
});
afterAll(async () => {
  await other.close();
  await page.close();
});

it('a node with 500 missing parents is created in time on a slow member', async () => {
  const asker = await Asker.enter(page);
  const path = `/deep${'/a'.repeat(500)}`;
  const sent = await asker.post('/api/tree/create', { path, data: '', kind: 'persistent', parents: true });
  expect([sent.status, sent.json<CreateResult>().path]).toEqual([200, path]);
  expect(await other.exists(path)).not.toBeNull();
});

it('a shell command stops at its time limit, and its audit record says so', async () => {
  await other.create('/many');
  await Promise.all(Array.from({ length: 1_000 }, (_, n) => other.create(`/many/${n}`)));
  const dir = await mkdtemp(join(tmpdir(), 'vivarium-shell-'));
  const link = await SlowLink.before(Number(page.member.split(':')[1]), DELAY_MS);
  const audit = await AuditLog.open(join(dir, 'audit.jsonl'), Date.now);
  const safeMode = await SafeMode.open({
    file: join(dir, 'guard.json'),
    connection: 'test',
    root: '/',
    otherwise: 'open',
    prefixes: [],
    wallMs: Date.now,
    onChange: () => undefined,
  });
  const shells = new ShellSessions({
    clients: EnsembleClients.plain([{ host: '127.0.0.1', port: link.port }]),
    writes: new GuardedWrites(safeMode, audit, 'test', () => true),
    may: () => true,
    rules: () => rulesOfOne(null),
    audit,
    connection: 'test',
    aliases: await SessionAliases.open(join(dir, 'alias.key')),
    limits: { readMs: 10_000, writeMs: 10 * DELAY_MS },
  });
  const author = { who: 'page-1', from: '127.0.0.1', rights: ['edit'] as Right[] };
  const answer = await shells.run({ session: null, line: 'deleteall /many -b 1' }, author);
  expect(answer.cut).toBe('time');
  const left = (await other.getChildren('/many')).children.length;
  expect(left).toBeGreaterThan(0);
  await shells.close();
  // Up to ten deletes were sent before the limit, and may still have been on the slow link.
  expect((await other.getChildren('/many')).children.length).toBeGreaterThanOrEqual(left - 10);
  await audit.close();
  expect(await auditText(dir)).toContain('"outcome":"UNKNOWN_OUTCOME"');
  await link.close();
  await rm(dir, { recursive: true });
});
