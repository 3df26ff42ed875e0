import assert from 'node:assert/strict';
import type { AddEnsembleResult, ProblemKind } from '@vivarium/contract';
import type { DashboardClient } from '../../harness/dashboard-client.ts';

const PATIENCE_MS = 120_000;

/** Results of a connection check in which a step ran out of time: DNS, `srvr`, the test for TLS, the KDC or the login. */
const LATE: readonly ProblemKind[] = ['noNameServer', 'noAnswer', 'closed', 'kerberosNoKdc', 'other'];

/** Waits until the dashboard names a problem that a busy machine cannot cause, and expects it to be `kind`. */
export async function expectProblem(dashboard: DashboardClient, kind: ProblemKind): Promise<void> {
  const { client } = await dashboard.until(
    `the cause ${kind}`,
    ({ client: { problem } }) => problem !== undefined && !LATE.includes(problem.kind),
    PATIENCE_MS,
  );
  assert.equal(client.problem?.kind, kind, JSON.stringify(client.problem));
}

/** Sends the form that adds an ensemble. */
export function addEnsemble(dashboard: DashboardClient, form: object): Promise<AddEnsembleResult> {
  return dashboard.post('/api/server/ensembles/add', form);
}
