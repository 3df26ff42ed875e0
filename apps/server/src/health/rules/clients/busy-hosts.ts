import type { TimedSample } from '@vivarium/base';
import type { LocalText } from '@vivarium/contract';
import { type NamespaceRates, namespaceRates } from '../../../source/four-letter/load-rates.ts';
import { diagnostic } from '../../engine/diagnostic-command.ts';
import type { MemberIdentity } from '../../engine/subjects.ts';
import { counterIncrease, type MemberAnswer } from '../../facts/member-history.ts';
import type { Metrics } from '../../facts/mntr.ts';
import type { ProcessOf } from '../../facts/process-names.ts';
import type { ClientTraffic } from '../../facts/traffic.ts';

/** A storm must last this long, which a search of the tree or the start of an application does not, ms. */
export const STORM_MS = 20_000;
/** Rates from `mntr` cover at least this time, if it has been observed, ms. */
const WINDOW_MS = 10_000;

export interface BusyHost {
  readonly host: string;
  readonly perSecond: number;
  readonly clients: readonly ClientTraffic[];
}

/** Adds up the rates of clients by host. Busiest first. */
export function byHost(clients: readonly ClientTraffic[]): BusyHost[] {
  const hosts = new Map<string, { host: string; perSecond: number; clients: ClientTraffic[] }>();
  for (const client of clients) {
    const sum = hosts.get(client.host) ?? { host: client.host, perSecond: 0, clients: [] };
    sum.perSecond += client.perSecond ?? 0;
    sum.clients.push(client);
    hosts.set(client.host, sum);
  }
  return [...hosts.values()].sort((a, b) => b.perSecond - a.perSecond);
}

/** Returns the share of a client's recent operations that match. */
export function shareOf({ ops }: ClientTraffic, op: RegExp): number {
  return ops.filter((each) => op.test(each)).length / Math.max(1, ops.length);
}

/** Returns the earlier answer from which recent rates are computed; the latest one if there is no other. */
export function windowStart(answer: MemberAnswer<Metrics>): TimedSample<Metrics> {
  return (
    answer.history.findLast(({ atMs }) => answer.atMs - atMs >= WINDOW_MS) ?? answer.history[0] ?? answer
  );
}

/** Returns the recent rise of a member's counter in a second; null until two answers in a row show it without a reset. */
export function counterRate(
  answer: MemberAnswer<Metrics>,
  read: (of: Metrics) => number | null,
): number | null {
  const risen = counterIncrease(answer, read, answer.atMs - windowStart(answer).atMs);
  return risen === null ? null : (1_000 * risen.by) / risen.spanMs;
}

/** Whether the members of all these clients have answered `mntr`. */
export function areCounted(
  clients: readonly ClientTraffic[],
  answers: readonly MemberAnswer<Metrics>[],
): boolean {
  return clients.every(({ member }) => answers.some((each) => each.member.id === member.id));
}

/** Returns a member's recent requests by top-level path; null if it does not count them. */
export function pathRates(answer: MemberAnswer<Metrics>): NamespaceRates | null {
  const rates = namespaceRates(windowStart(answer), answer);
  return rates?.size ? rates : null;
}

/** Returns a command that lists, on the clients' host, the processes that are connected to their members. */
export function processesOf(
  clients: readonly Pick<ClientTraffic, 'member'>[],
): ReturnType<typeof diagnostic> {
  const ports = new Set(clients.map(({ member }) => portOf(member)));
  return diagnostic(`ss -tnp '${[...ports].map((port) => `dport = :${port}`).join(' or ')}'`);
}

/** Returns the client port of a member. */
export function portOf({ address }: Pick<MemberIdentity, 'address'>): string {
  return /\d+$/.exec(address)?.[0] ?? '2181';
}

/** Returns the processes of applications that these clients are known to be. */
export function namesOfClients(
  clients: readonly ClientTraffic[],
  nameOf: ProcessOf = () => null,
): LocalText[] {
  return clients.flatMap(({ alias }) => nameOf(alias) ?? []);
}

/** Returns the command that lists the members' connections that have just closed. */
export function closedConnections(members: readonly MemberIdentity[]): { readonly copy: string } {
  const ports = [...new Set(members.map(portOf))].map((port) => `sport = :${port} or dport = :${port}`);
  return diagnostic(`ss -Htn state time-wait '${ports.join(' or ')}'`);
}
