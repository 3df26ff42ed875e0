import { parseSessionTarget, type ServerChoice } from '@vivarium/client';
import { type EnsembleClientOptions, EnsembleClients } from '../connection/ensemble-clients.ts';
import { memberRoster } from './members/member-roster.ts';
import { observeOnce } from './observe-once.ts';

/** Lets a client without a dashboard discover the other members before a large write. Its session never moves to them. */
export function discoveringChoice(connection: EnsembleClientOptions): ServerChoice {
  const choice: ServerChoice = { spares: () => [], admits: async () => true };
  // An SRV record lists all members already.
  if (parseSessionTarget(connection.connectString).service !== undefined) return choice;
  return {
    ...choice,
    async roster(config) {
      const clients = new EnsembleClients(connection);
      const { polledMembers, members } = await observeOnce(clients);
      return memberRoster(clients, polledMembers, members, config);
    },
  };
}
