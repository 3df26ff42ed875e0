import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { PageClient } from '../../page-client.ts';
import { ConnectedDashboard } from './connected-dashboard.ts';

let ensemble: ConnectedDashboard;
let page: PageClient;

beforeAll(async () => {
  ensemble = await ConnectedDashboard.start(2);
  page = ensemble.page;
});
afterAll(() => ensemble.end());

describe('ensemble that runs elsewhere', () => {
  it('has no capability but reconfig', async () => {
    await page.until(() => page.ensemble?.capabilities !== undefined);
    expect(page.ensemble?.capabilities).toEqual(['reconfig']);
  });

  it('shows its configuration problems and the source of each', async () => {
    await page.until(
      () => page.ensemble?.standing.reasons.some(({ dataSource }) => dataSource === 'srvr') === true,
    );
    const { reasons } = page.ensemble?.standing ?? {};
    expect(reasons).toEqual([
      { kind: 'evenVoters', voters: 2, seenBy: expect.arrayContaining([1]), dataSource: 'srvr' },
    ]);
  });
});
