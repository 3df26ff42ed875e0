import { dirname, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { expect } from '@playwright/test';
import { ZooKeeper } from '@vivarium/client';
import type { ActivityPage, ActivityWrite } from '@vivarium/contract';
import { DashboardClient } from '../../harness/dashboard-client.ts';
import { type Ensemble, startEnsemble } from '../../harness/index.ts';
import { Vivarium } from '../../harness/vivarium-up.ts';
import type { Suite } from '../report.ts';

const PATIENCE_MS = 60_000;

/**
 * Tests that the Activity page shows a client's address if the dashboard reads the audit logs of two Apache members,
 * and shows no address if it does not read them.
 */
export const auditAddressesSuite: Suite = {
  name: 'audit-addresses',
  tag: 'release',
  async run(report) {
    const ensemble = await startEnsemble({
      members: ['apache', 'apache'],
      label: 'audit-addresses',
      // Block `cons`, from which the dashboard would also learn the address of a connected client.
      config: { 'audit.enable': 'true', '4lw.commands.whitelist': 'srvr,conf,mntr' },
    });
    try {
      // These servers have no separate audit log file: their audit entries are in server.log.
      const logs = ensemble.members.map(({ server }) => join(dirname(server.dataDir), 'server.log'));
      const flags = logs.flatMap((log) => ['--zookeeper-audit', log]);
      await report.check('a client has an unknown address without the audit logs', async () =>
        expect(await addressOfWriter(ensemble, '/before', [])).toBeNull(),
      );
      await report.check('a client has the address of the audit logs', async () =>
        expect(await addressOfWriter(ensemble, '/after', flags)).toBe('127.0.0.1'),
      );
    } finally {
      await ensemble.end();
    }
  },
};

/** Returns the address that the Activity page shows for a client that has written and then disconnected. */
async function addressOfWriter(
  ensemble: Ensemble,
  path: string,
  flags: readonly string[],
): Promise<string | null> {
  const vivarium = await Vivarium.connectedTo(ensemble.address, '--tap', ...flags);
  try {
    const dashboard = await DashboardClient.enter(vivarium);
    const client = new ZooKeeper(ensemble.address);
    await client.connect();
    const startedMs = Date.now();
    let write: ActivityWrite | undefined;
    let at = 0;
    // The dashboard may not be receiving transactions yet, so keep writing until the Activity page shows a write.
    while (write === undefined || (write.client.address === null && flags.length > 0)) {
      if (Date.now() - startedMs > PATIENCE_MS) break;
      if (write === undefined) await client.create(`${path}-${at++}`, 'x');
      await delay(1_000);
      const range = { from: String(startedMs - 10_000), to: String(Date.now() + 10_000) };
      const page = await dashboard.get<ActivityPage>('/api/activity', {
        ...range,
        path: `${path}-${at - 1}`,
      });
      write = page.entries.flatMap((entry) => (entry.kind === 'write' ? [entry.write] : []))[0];
    }
    await client.close();
    expect(write?.path).toContain(path);
    return write?.client.address ?? null;
  } finally {
    await vivarium.discard();
  }
}
