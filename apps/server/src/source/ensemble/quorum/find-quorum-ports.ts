import { formatEndpoint, type ZooKeeper } from '@vivarium/client';
import { type Discovery, discoverEnsemble, type PolledMember, reachableMembers } from '@vivarium/observe';
import type { DataSourceState, EventBody, MemberView, Reason } from '@vivarium/timeline';
import type { EnsembleClients } from '../../connection/ensemble-clients.ts';
import { speaksTls } from '../../connection/speaks-tls.ts';
import type { MembershipTracker } from '../members/membership.ts';
import { pause } from '../members/pause.ts';
import { configOf } from '../members/read-config.ts';
import type { QuorumObserver } from './quorum-observer.ts';
import { unsafeDataSources } from './safe-data-sources.ts';

const SECURED = { name: 'failed', reason: { code: 'sslQuorum' } } as const;
const RETRY_MS = 1_000;
const RETRY_MAX_MS = 10_000;
const TRIES_FOR_NAMES = 5;
/** Interval at which the search checks, without asking anybody, whether other members serve, ms. */
const GLANCE_MS = 250;

export interface PortSearch {
  /** The polled members; `membership` changes this list. */
  readonly members: readonly PolledMember[];
  readonly membership: MembershipTracker;
  readonly quorumObserver: QuorumObserver;
  /** Returns the ZooKeeper client; throws if it is not connected. */
  readonly client: () => ZooKeeper;
  /** Emits an event about the ensemble. */
  readonly report: (body: EventBody) => void;
  readonly clients: EnsembleClients;
  /** Current state of the members. */
  readonly states: () => readonly MemberView[];
  /** Which data sources to start once the members are found: the election probe and the observer tap. */
  readonly wanted: { readonly probe: boolean; readonly tap: boolean };
}

/**
 * Finds the members of a running ensemble and their server ids, and then starts the election probe and the
 * observer tap.
 *
 * @returns a function that stops the search
 */
export function discoverMembers(search: PortSearch): () => void {
  const abort = new AbortController();
  void seek(search, abort.signal);
  return () => abort.abort();
}

async function seek(search: PortSearch, signal: AbortSignal): Promise<void> {
  const { membership, quorumObserver, wanted, report, clients } = search;
  let reported = '';
  let isTapStarted = false;
  for (let tries = 1; !signal.aborted; tries += 1) {
    const failing = failingOf(search).join();
    await membership.refresh();
    const members = [...search.members];
    const discovery = await discover({ ...search, members });
    if (signal.aborted) return;
    const isNamed = discovery.reason === null;
    const state = discovery.reason === null ? null : stateWithout(discovery.reason, search);
    if (state !== null && JSON.stringify(state) !== reported) {
      reported = JSON.stringify(state);
      if (wanted.probe) report({ type: 'dataSourceChanged', dataSource: 'election-probe', state });
      if (wanted.tap && discovery.members.size === 0 && !isTapStarted)
        report({ type: 'dataSourceChanged', dataSource: 'observer-tap', state });
    }
    const reachable = await contactable(discovery, members, clients);
    // If clients use TLS, the members might also use it with each other.
    if (clients.login.tls !== undefined && (await isQuorumSecured(reachable, clients))) {
      if (wanted.probe) report({ type: 'dataSourceChanged', dataSource: 'election-probe', state: SECURED });
      if (wanted.tap) report({ type: 'dataSourceChanged', dataSource: 'observer-tap', state: SECURED });
      return;
    }
    // Wait until a member has reported its version: the election probe and the observer tap are unsafe on some
    // versions. After `TRIES_FOR_NAMES` tries, start the tap even if the ids of unreachable members are still unknown.
    const versions = search.states().map(({ version }) => version);
    const isKnown = versions.some((version) => version !== null);
    if (discovery.members.size > 0 && isKnown && (isNamed || (tries >= TRIES_FOR_NAMES && !isTapStarted))) {
      const unsafe = unsafeDataSources(versions);
      const off = (reason: Reason) => ({ name: 'off', reason }) as const;
      if (wanted.probe && unsafe.probe !== null)
        report({ type: 'dataSourceChanged', dataSource: 'election-probe', state: off(unsafe.probe) });
      if (wanted.tap && unsafe.tap !== null)
        report({ type: 'dataSourceChanged', dataSource: 'observer-tap', state: off(unsafe.tap) });
      if (isNamed) await membership.useServerIds();
      if (signal.aborted) return;
      await quorumObserver.start(reachable, isNamed, {
        probe: unsafe.probe === null,
        tap: unsafe.tap === null && !isTapStarted,
      });
      if (isNamed) return;
      isTapStarted = true;
    }
    // Once the configuration is known, asking again is of use only after a member has begun to serve.
    const restMs = isTapStarted ? Number.POSITIVE_INFINITY : Math.min(tries * RETRY_MS, RETRY_MAX_MS);
    for (let ms = 0; ms < restMs && !signal.aborted && failingOf(search).join() === failing; ms += GLANCE_MS)
      await pause(GLANCE_MS, signal);
  }
}

/** Keeps the members whose election and quorum ports this connection may contact, with hosts that work from here. */
async function contactable(
  discovery: Discovery,
  polled: readonly PolledMember[],
  { resolves, resolver }: EnsembleClients,
): Promise<Discovery> {
  const members = await reachableMembers(discovery, polled, resolves);
  for (const [sid, { host, electionPort, quorumPort }] of members)
    for (const port of [electionPort, quorumPort])
      if (!(await resolver.allows({ host, port }))) members.delete(sid);
  return { ...discovery, members };
}

/** Returns the addresses of the members that do not serve. These do not answer `conf` either. */
function failingOf({ states }: PortSearch): string[] {
  return states().flatMap(({ address, failure }) =>
    failure === null || failure.kind === 'not-whitelisted' ? [] : [address],
  );
}

/** Returns the state of a data source that cannot start for `reason`, which may only be the effect of an outage. */
function stateWithout(reason: Reason, search: PortSearch): DataSourceState {
  const at = failingOf(search);
  if (at.length === 0 || reason.code === 'sharedAddress') return { name: 'failed', reason };
  return { name: 'waiting', reason: { code: 'idsNeedServing', at } };
}

/**
 * Whether the members use TLS with each other. Tries a handshake with only one member, because a member without TLS
 * logs a warning for it.
 */
async function isQuorumSecured({ members }: Discovery, { route }: EnsembleClients): Promise<boolean> {
  const [first] = members.values();
  return first !== undefined && speaksTls({ host: first.host, port: first.electionPort }, route);
}

async function discover({ members, membership, states, client, clients }: PortSearch): Promise<Discovery> {
  const discovery = await discoverEnsemble({
    targets: members,
    ask: async (where, word) => {
      const answer = await clients.ask(where, word);
      if (answer.outcome === 'text') membership.offer(answer.text);
      return answer;
    },
    config: () => configOf(client),
  });
  // The lines that `conf` has offered may be the first.
  if (members.some((member) => membership.sidOf(member) === null)) await membership.refresh();
  // `conf` names whichever server answered at a shared address.
  const at = states().flatMap(({ address, isShared }) => (isShared === true ? [address] : []));
  if (discovery.members.size === 0) return discovery;
  if (at.length === 0) {
    const sids = members.map((member) => membership.sidOf(member));
    const unknown = members.filter((_, index) => sids[index] === null).map(formatEndpoint);
    if (unknown.length === 0) return { ...discovery, sids, reason: null };
    return { ...discovery, sids, reason: { code: 'unknownServerIds', at: unknown } };
  }
  return { ...discovery, sids: members.map(() => null), reason: { code: 'sharedAddress', at } };
}
