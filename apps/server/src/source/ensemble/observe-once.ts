import { formatEndpoint, type ZooKeeper, ZooKeeperError } from '@vivarium/client';
import type { ConnectionProblem, SpareAddress, UncountedServer } from '@vivarium/contract';
import { type Answer, type Ask, EnsembleObserver, type PolledMember } from '@vivarium/observe';
import { type EnsembleView, englishReason, isInSync, type MemberView } from '@vivarium/timeline';
import type { EnsembleClients } from '../connection/ensemble-clients.ts';
import type { ReachProblem } from '../connection/server-check.ts';
import { loginProblemOf } from '../connection/session-check.ts';
import { reporterTo } from './event-reporter.ts';
import { MembershipTracker } from './members/membership.ts';
import { ServerIds } from './members/server-ids.ts';

const CONNECT_MS = 5_000;
const CLOSE_MS = 500;
/** Longer than the time limit of a four-letter command. */
const ANSWERS_MS = 6_000;
/** A name may stand for several servers, so one refused session does not speak for it. */
const ATTEMPTS_MIN = 3;

export interface ObservedOnce extends EnsembleView {
  /** The given and the discovered addresses. */
  readonly polledMembers: readonly PolledMember[];
  readonly spareAddresses: readonly SpareAddress[];
  readonly uncountedServers?: readonly UncountedServer[];
  /** Why the session that reads the member list could not log in. */
  readonly loginProblem?: ConnectionProblem | null;
}

/**
 * Finds an ensemble's members as the dashboard does, and returns its view as soon as each has answered or failed.
 * @param isShared whether a dashboard goes on using the clients
 */
export async function observeOnce(clients: EnsembleClients, isShared = false): Promise<ObservedOnce> {
  const ask = withoutSecondTimeout(clients.ask);
  let spareAddresses: readonly SpareAddress[] = [];
  const members = clients.targets.map((where, index) => ({
    id: index + 1,
    name: formatEndpoint(where),
    ...where,
  }));
  const observer = new EnsembleObserver({
    members: [...members],
    ask,
    findsSharedAddresses: true,
  });
  let session = clients.open({ acceptReadOnly: true });
  const membership = new MembershipTracker({
    members,
    follows: true,
    clients,
    client: () => session,
    serverIds: new ServerIds(clients),
    observer,
    report: reporterTo(observer),
    ask,
    onAdvice: (advice) => {
      spareAddresses = advice.spareAddresses ?? [];
    },
  });
  try {
    observer.start();
    await polled(observer, isInSync);
    if (observer.view.members.every(({ failure }) => failure?.kind === 'refused'))
      return { ...observer.view, polledMembers: members, spareAddresses };
    // A session would wait for each silent address that it happens to try first.
    const first = members.find(({ id }) => id === observer.view.members.find(isInSync)?.id);
    if (first !== undefined && members.length > 1) {
      await session.close({ deadlineMs: CLOSE_MS });
      session = clients.openAt(formatEndpoint(first), { acceptReadOnly: true });
    }
    const rejection = await tryToConnect(session, Math.max(ATTEMPTS_MIN, members.length));
    const server = first?.name ?? clients.connectString;
    const loginProblem: ConnectionProblem | null = rejection && { ...rejection, step: 'login', server };
    await membership.refresh();
    // The leader's configuration decides, and the leader may be among the members that were just found.
    await polled(observer, ({ mode }) => mode === 'leader');
    await Promise.all([membership.refresh(), polled(observer)]);
    await membership.settled();
    await polled(observer);
    const uncountedServers = membership.uncountedServers();
    return { ...observer.view, polledMembers: members, spareAddresses, uncountedServers, loginProblem };
  } finally {
    membership.stop();
    await Promise.all([observer.close(), session.close({ deadlineMs: CLOSE_MS })]);
    if (!isShared) await clients.own.sessions.stop();
  }
}

/** Waits for a silent address only once: a command that is under way is shared, and a timeout is repeated. */
function withoutSecondTimeout(ask: Ask): Ask {
  const open = new Map<string, Promise<Answer>>();
  return async (where, word) => {
    const key = `${word} ${formatEndpoint(where)}`;
    const reply = open.getOrInsertComputed(key, () => ask(where, word));
    const answer = await reply;
    // A host that is powered off on the local network fails with EHOSTUNREACH after three seconds.
    const isSilent =
      answer.outcome === 'timeout' ||
      ('reason' in answer && englishReason(answer.reason).includes('EHOSTUNREACH'));
    if (!isSilent) open.delete(key);
    return answer;
  };
}

/** Modes need no session; only the list of members does. Returns why the login failed, if it did. */
async function tryToConnect(session: ZooKeeper, attempts: number): Promise<ReachProblem | null> {
  const failed = new AbortController();
  let failures = 0;
  let rejection: ReachProblem | null = null;
  session.subscribe((state) => {
    rejection = state.name === 'connected' ? null : (loginProblemOf(state) ?? rejection);
    if (state.name === 'connecting' && state.cause !== null) failures += 1;
    if (failures >= attempts) failed.abort();
  });
  try {
    await session.connect({ deadlineMs: CONNECT_MS, signal: failed.signal });
  } catch (error) {
    if (!(error instanceof ZooKeeperError) && !failed.signal.aborted) throw error;
  }
  return rejection;
}

/** Resolves when each member has answered or failed, or when one `isEnough`. */
function polled(observer: EnsembleObserver, isEnough = (_member: MemberView) => false): Promise<void> {
  const isDone = ({ isPolled, asOfMs, failure }: MemberView): boolean =>
    isPolled === false || asOfMs !== null || failure !== null;
  return new Promise((resolve) => {
    const end = (): void => {
      clearTimeout(timer);
      unsubscribe();
      resolve();
    };
    const check = (): void => {
      const { members, dataSources } = observer.view;
      if (members.some(isEnough) || members.every(isDone) || dataSources['status-poll'].name === 'failed')
        end();
    };
    const timer = setTimeout(end, ANSWERS_MS);
    const unsubscribe = observer.subscribe(check);
    check();
  });
}
