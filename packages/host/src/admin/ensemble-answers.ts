import { type MemberAddress, type QuorumView, readMembership } from '@vivarium/engine';
import { counterOf, epochOf, hex64 } from '@vivarium/jute';
import type { WordContext } from '../four-letter-words/context.ts';
import type { AdminContext } from './admin-commands.ts';
import type { AdminJson, AdminJsonObject } from './json-text.ts';

/** Answers the `leader` command. A standalone server has no leader, which Apache reports as an error. */
export function leader({ quorum }: WordContext): AdminJsonObject {
  const view = quorum();
  if (view === null) return { error: 'server is not initialized' };
  const address = view.leader === null ? undefined : membersOf(view).get(view.leader);
  return {
    is_leader: view.leading !== null,
    leader_id: view.leader ?? -1,
    leader_ip: address?.host ?? '',
  };
}

/** Lists the voters by their id. */
export function votingView(context: WordContext): AdminJsonObject {
  const view = context.quorum();
  const voters = view === null ? [] : [...membersOf(view).values()].filter(isVoter);
  const listed = voters.map((member): [number, AdminJson] => [
    member.sid,
    {
      server_addresses: [at(member.host, member.quorumPort)],
      election_addresses: [at(member.host, member.electionPort)],
      client_address: clientAddress(member, context),
      learner_type: 'participant',
    },
  ]);
  return { current_config: new Map(listed) };
}

/** Answers the `zabstate` command: this member's role, addresses and ZAB state. */
export function zabState(context: AdminContext): AdminJsonObject {
  const { zxid, serving } = context.member.view();
  const view = context.quorum();
  const sid = context.config.ensemble?.sid;
  const own = view === null || sid === undefined ? undefined : membersOf(view).get(sid);
  if (view === null || own === undefined || !serving) return { voting: false, zabstate: '' };
  return {
    myid: own.sid,
    is_leader: view.leading !== null,
    quorum_address: addresses(own.host, own.quorumPort),
    election_address: addresses(own.host, own.electionPort),
    client_address: clientAddress(own, context),
    voting: isVoter(own),
    last_zxid: hex64(zxid),
    zab_epoch: epochOf(zxid),
    zab_counter: counterOf(zxid),
    zabstate: view.phase ?? 'election',
  };
}

/** Lists the observers that are connected to this member. The list is empty unless this member is the leader. */
export function observers({ quorum, linkAddress, observersAtReset }: AdminContext): AdminJsonObject {
  const leading = quorum()?.leading ?? null;
  return {
    synced_observers: leading?.syncedObservers ?? 0,
    observers: (leading?.observers ?? []).map((each) => ({
      remote_socket_address: `/${linkAddress(each.link)}`,
      sid: each.sid,
      established: each.establishedMs,
      // Always 0: packets for a synced observer are written directly to its socket.
      queued_packets: 0,
      queued_packets_size: 0,
      packets_received: each.received - (observersAtReset.get(each.link)?.received ?? 0),
      packets_sent: each.sent - (observersAtReset.get(each.link)?.sent ?? 0),
      requests: each.requests - (observersAtReset.get(each.link)?.requests ?? 0),
      last_zxid: each.lastZxid,
    })),
  };
}

export function resetObservers({ quorum, observersAtReset }: AdminContext): AdminJsonObject {
  observersAtReset.clear();
  for (const each of quorum()?.leading?.observers ?? []) observersAtReset.set(each.link, each);
  return {};
}

/** Returns the members of the configuration in force. */
function membersOf({ configuration }: QuorumView): ReadonlyMap<number, MemberAddress> {
  return readMembership(configuration).members;
}

function isVoter({ role }: MemberAddress): boolean {
  return role === 'participant';
}

/**
 * Returns the client address in a member's `server.N` line. If the line has no client address, returns the listen
 * address for the local member and "" for a remote member.
 */
function clientAddress({ sid, client }: MemberAddress, { config, clientPort }: WordContext): string {
  if (client !== null) return at(client.host, client.port);
  if (sid !== config.ensemble?.sid || clientPort < 0) return '';
  return at(config.clientPort?.address ?? '0.0.0.0', clientPort);
}

function at(host: string, port: number): string {
  return `${host.includes(':') ? `[${host}]` : host}:${port}`;
}

/** Formats a member's address as Apache's JSON does. Apache allows several addresses per member; we have one. */
function addresses(host: string, port: number): AdminJsonObject {
  const only = at(host, port);
  return {
    empty: false,
    all_addresses: [only],
    wildcard_addresses: [at('0.0.0.0', port)],
    all_ports: [port],
    all_host_strings: [host],
    reachable_address: only,
    all_reachable_addresses: [only],
    all_reachable_addresses_or_all: [only],
    reachable_or_one: only,
    one: only,
  };
}
