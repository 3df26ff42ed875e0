import { formatEndpoint, type Roster, type TrialServer } from '@vivarium/client';
import { type PolledMember, readConfiguration } from '@vivarium/observe';
import type { MemberView } from '@vivarium/timeline';
import type { EnsembleClients } from '../../connection/ensemble-clients.ts';

/** Makes a size check ask only the server of its own session. */
export const OWN_SERVER_ONLY: Roster = { servers: [], names: new Map() };

/**
 * Lists the members that must accept a large write, under the names that the page shows. Discovered members get no login.
 *
 * @param config the current /zookeeper/config, which may have a member that `views` lacks so far
 */
export function memberRoster(
  clients: EnsembleClients,
  polled: readonly PolledMember[],
  views: readonly MemberView[],
  config: string,
): Roster {
  const names = new Map<number, string>();
  for (const { sid, host } of readConfiguration(config).members.values())
    names.set(sid, `server.${sid} (${host})`);
  for (const { server, name } of views) if (typeof server === 'number') names.set(server, name);
  const isReplicated = views.some(({ mode }) => mode !== null && mode !== 'standalone');
  if (names.size === 0 && polled.length === 1 && !isReplicated) return OWN_SERVER_ONLY;
  const servers = polled.map((member): TrialServer => {
    const view = views.find(({ id }) => id === member.id);
    return {
      address: formatEndpoint(member),
      generation: view?.condition.sinceMs ?? undefined,
      seemsDown: view !== undefined && view.failure !== null,
      open: () => clients.openLink(member, {}),
    };
  });
  return { servers, names, isIncomplete: names.size === 0 && isReplicated };
}
