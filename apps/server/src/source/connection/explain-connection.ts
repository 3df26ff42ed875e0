import { parseSessionTarget } from '@vivarium/client';
import { type Diagnosis, describeProblem, enProblems } from '@vivarium/contract';
import { englishReason } from '@vivarium/timeline';
import { diagnose } from './diagnose.ts';
import { type EnsembleClientOptions, EnsembleClients } from './ensemble-clients.ts';

/** Finds out why `vivarium cli` cannot connect. Returns null if it can, or if DNS SRV records name the servers. */
export async function explainConnection(connection: EnsembleClientOptions): Promise<Diagnosis | null> {
  if (parseSessionTarget(connection.connectString).service !== undefined) return null;
  const clients = new EnsembleClients(connection);
  try {
    const problem = await diagnose(clients);
    return (
      problem &&
      describeProblem(enProblems, problem, {
        server: problem.server,
        place: clients.configuredIn,
        explain: englishReason,
      })
    );
  } finally {
    await clients.own.sessions.stop();
  }
}
