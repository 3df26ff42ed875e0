import type { PolledMember } from '@vivarium/observe';
import type { EventBody, Mode } from '@vivarium/timeline';
import type { NamedHosts } from '../../four-letter/named-hosts.ts';
import type { Status } from '../../source.ts';
import { type KeeperMember, keeperMembers } from './keeper-cluster.ts';

const CHECK_INTERVAL_MS = 5_000;
const CONTENT = '/dashboard/content';

export interface KeeperWatchOptions {
  /** The members that the connect string names. */
  readonly members: readonly PolledMember[];
  /** Whether a member reported that it is a ClickHouse Keeper. */
  readonly isKeeper: (id: number) => boolean;
  readonly hosts: NamedHosts;
  readonly port: number;
  readonly status: Pick<Status, 'membership' | 'viewModel' | 'report'>;
}

/**
 * Reports the mode and health of the members of a ClickHouse Keeper cluster that are not in the connect string. They are
 * never contacted; the facts come from the HTTP interface of the other members.
 *
 * @returns a function that stops the reports
 */
export function watchKeepers(options: KeeperWatchOptions): () => void {
  const watch = new KeeperWatch(options);
  let isBusy = false;
  const timer = setInterval(() => {
    if (isBusy) return;
    isBusy = true;
    void watch.poll().finally(() => {
      isBusy = false;
    });
  }, CHECK_INTERVAL_MS);
  return () => {
    clearInterval(timer);
    watch.isOver = true;
  };
}

class KeeperWatch {
  isOver = false;
  readonly #options: KeeperWatchOptions;
  #seq = 0;

  constructor(options: KeeperWatchOptions) {
    this.#options = options;
  }

  async poll(): Promise<void> {
    const { members, isKeeper, hosts, port, status } = this.#options;
    const keepers = members.filter(({ id }) => isKeeper(id));
    if (keepers.length === 0) return;
    const names = [...new Set(keepers.map(({ host }) => host))];
    const answers = await Promise.all(names.map((host) => hosts.read(host, port, CONTENT, 'ch_version')));
    const views = answers.flatMap((answer) => (answer === null ? [] : (keeperMembers(answer.json) ?? [])));
    if (views.length === 0 || this.isOver) return;
    status.membership.offer([...new Set(views.map(lineOf))].join('\n'));
    for (const { id, server, isPolled } of status.viewModel.current.members) {
      const reports = views.filter((each) => each.id === server);
      if (isPolled === false && reports.length > 0) this.#report(id, bestOf(reports));
    }
  }

  #report(id: number, { endpoint, isObserver, isLeader, isAlive, silentMs }: KeeperMember): void {
    if (isAlive === false) {
      const seconds = silentMs === null ? null : Math.round(silentMs / 1_000);
      const reason = { code: 'unheardByLeader', at: endpoint, seconds } as const;
      this.#emit(id, { type: 'statusUnavailable', kind: 'unreachable', reason });
    } else if (isAlive === true || isLeader) {
      const mode: Mode = isLeader ? 'leader' : isObserver ? 'observer' : 'follower';
      this.#emit(id, { type: 'modeChanged', mode, reason: { code: 'saidByOthers' } });
    }
  }

  #emit(member: number, body: EventBody): void {
    this.#seq += 1;
    const stamp = { seq: this.#seq, atMs: performance.now(), wallMs: Date.now(), member };
    this.#options.status.report({ ...stamp, ...body });
  }
}

/** Picks one of several reports about the same member: the leader's report if there is one, otherwise the first. */
function bestOf(views: readonly KeeperMember[]): KeeperMember {
  return views.find(({ isAlive }) => isAlive !== null) ?? (views[0] as KeeperMember);
}

/** Returns a member's line as /keeper/config has it. */
function lineOf({ id, endpoint, isObserver }: KeeperMember): string {
  return `server.${id}=${endpoint};${isObserver ? 'learner' : 'participant'}`;
}
