// @module-tag ci
import { ZooKeeper } from '@vivarium/client';
import type { ControlResult } from '@vivarium/contract';
import { lineText, Shell } from '@vivarium/shell';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { auditText } from '../../audit-text.ts';
import type { PageClient } from '../../page-client.ts';
import { ConnectedDashboard } from './connected-dashboard.ts';

let ensemble: ConnectedDashboard;
let page: PageClient;

beforeAll(async () => {
  // skipACL lets any client send `reconfig`, which is also how a hand-over is requested.
  ensemble = await ConnectedDashboard.start(3, { skipACL: 'yes' });
  page = ensemble.page;
});
afterAll(() => ensemble.end());
// The previous leader may still be joining, and cannot take over until then. A new session proves that it has joined.
beforeEach(async () => {
  for (const address of ensemble.connect.split(',')) {
    const client = new ZooKeeper(address);
    await client.connect({ deadlineMs: 60_000 });
    await client.close();
  }
});

const leaderNow = (): number | null => page.ensemble?.standing.leader ?? null;

describe('the leader of an ensemble that runs elsewhere', () => {
  it('hands over when the page asks for it, which the audit log records as a write', async () => {
    await page.until(() => leaderNow() !== null);
    const member = leaderNow() as number;
    const answer = await page.control({ action: 'handOver', member, to: null });
    expect(answer.status, answer.text).toBe(200);
    expect(answer.json<ControlResult>().gapMs).toBeGreaterThan(0);
    await page.until(() => ![null, member].includes(leaderNow()));
    expect(await auditText(ensemble.folder)).toContain('"path":"/zookeeper/config"');
  });

  it('hands over to the member that is named, whatever the order of the connect string', async () => {
    await page.until(() => leaderNow() !== null);
    const member = leaderNow() as number;
    const to = member === 1 ? 2 : 1;
    expect((await page.control({ action: 'handOver', member, to })).status).toBe(200);
    await page.until(() => leaderNow() === to);
  });

  it('hands over to the server that is named in the shell', async () => {
    await page.until(() => leaderNow() !== null);
    const next = leaderNow() === 3 ? 2 : 1;
    const lines: string[] = [];
    const shell = new Shell({
      open: (address) => new ZooKeeper(address),
      connectString: ensemble.connect,
      connectDeadlineMs: 60_000,
      print: (line) => lines.push(lineText(line)),
      version: 'test',
      timeZone: 'UTC',
    });
    await shell.connect();
    await shell.run(`handover ${next}`);
    await shell.run('handover 9');
    await shell.close();
    expect(lines.join('\n')).toMatch(/Leadership was transferred\. The longest gap between .* was \d+ ms\./);
    expect(lines.join('\n')).toContain('Server 9 cannot take over');
    await page.until(() => leaderNow() === 4 - next);
  });
});
