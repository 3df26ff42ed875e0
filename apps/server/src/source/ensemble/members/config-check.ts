import type { ZooKeeper } from '@vivarium/client';
import type { ReasonView } from '@vivarium/contract';
import {
  type Ask,
  type EnsembleObserver,
  type PolledMember,
  setUpFaults,
  type ToldList,
} from '@vivarium/observe';
import { isMute, servesClients } from '@vivarium/timeline';
import { configOf } from './read-config.ts';

/**
 * Interval of checks, ms. Configurations change rarely, and each request adds a line to the log of an Apache member.
 */
const CHECK_MS = 60_000;
/**
 * Retry interval while no member has returned its configuration, ms. These fast retries stop after `FIRST_CHECKS`
 * attempts, because a 3.4 server that refuses `conf` never returns a configuration.
 */
const FIRST_CHECK_MS = 2_000;
const FIRST_CHECKS = 5;

export interface SetUpWatchOptions {
  /** Members to query. The caller may modify this array later. */
  readonly members: readonly PolledMember[];
  readonly ask: Ask;
  readonly observer: Pick<EnsembleObserver, 'view' | 'subscribe'>;
  /** Returns the ZooKeeper client; throws if it is not connected. */
  readonly client: () => ZooKeeper;
  /** Called after each check with the configuration problems that were found. */
  readonly onReasons: (reasons: readonly ReasonView[]) => void;
  /** Called with each answer to `conf`. */
  readonly onConf: (text: string) => void;
}

/**
 * Checks the members' configuration for problems, periodically and after a restart. This is for members that do not
 * report such problems themselves. Uses the four-letter command `conf` if it is allowed, otherwise /zookeeper/config.
 *
 * @returns a function that stops the checks
 */
export function watchSetUp({
  members,
  ask,
  observer,
  client,
  onReasons,
  onConf,
}: SetUpWatchOptions): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isOver = false;
  let checks = 0;
  const check = async (): Promise<void> => {
    clearTimeout(timer);
    checks += 1;
    const own = checks;
    const [reported, config] = await Promise.all([listsOf(members, ask), configOf(client)]);
    if (isOver || own !== checks) return;
    for (const { text } of reported) onConf(text);
    onReasons(
      setUpFaults(reported, config).map(({ fault, seenBy, dataSource }) => ({
        ...fault,
        seenBy: [...seenBy],
        dataSource,
      })),
    );
    const isReported = reported.length > 0 || config !== null || checks >= FIRST_CHECKS;
    timer = setTimeout(() => void check(), isReported ? CHECK_MS : FIRST_CHECK_MS);
  };
  /** Addresses of the members that have been out, and do not serve again yet. */
  const absent = new Set<string>();
  const unsubscribe = observer.subscribe(() => {
    for (const member of observer.view.members) {
      if (isMute(member.condition.state) && member.failure !== null) absent.add(member.address);
      else if (servesClients(member) && absent.delete(member.address)) void check();
    }
  });
  void check();
  return () => {
    unsubscribe();
    isOver = true;
    clearTimeout(timer);
  };
}

async function listsOf(members: readonly PolledMember[], ask: Ask): Promise<ToldList[]> {
  const answers = await Promise.all(
    members.map(async (member) => ({ id: member.id, answer: await ask(member, 'conf') })),
  );
  return answers.flatMap(({ id, answer }) => (answer.outcome === 'text' ? [{ id, text: answer.text }] : []));
}
