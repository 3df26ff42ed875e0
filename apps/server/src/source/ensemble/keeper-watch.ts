import { askFourLetterWord, type PolledMember, parseConf, wholeNumber } from '@vivarium/observe';
import { because, type EventBody, type Mode, type TimelineEvent } from '@vivarium/timeline';
import type { NamedHosts } from '../four-letter/named-hosts.ts';
import { type KeeperMember, keeperMembers } from './keeper-cluster.ts';

const LOOK_MS = 5_000;
const CONTENT = '/dashboard/content';
/** First id assigned to discovered members that are not in the connect string. */
const FIRST_ID = 1_000;

export interface KeeperWatchOptions {
  /** The members that the connect string names. */
  readonly members: readonly PolledMember[];
  /** Whether a member reported that it is a ClickHouse Keeper. */
  readonly isKeeper: (id: number) => boolean;
  readonly hosts: NamedHosts;
  readonly port: number;
  readonly accept: (event: TimelineEvent) => void;
}

/**
 * Discovers the members of a ClickHouse Keeper cluster that are not in the connect string, and adds them to the
 * dashboard. They are never contacted; their role and health come from the reports of the other members.
 *
 * @returns a function that stops the discovery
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
  }, LOOK_MS);
  return () => {
    clearInterval(timer);
    watch.isOver = true;
  };
}

class KeeperWatch {
  isOver = false;
  readonly #options: KeeperWatchOptions;
  /** Keeper `server_id` of each member in the connect string, keyed by the id that the dashboard gave the member. */
  readonly #serverIds = new Map<number, number>();
  readonly #told = new Map<number, string>();
  #seq = 0;

  constructor(options: KeeperWatchOptions) {
    this.#options = options;
  }

  async poll(): Promise<void> {
    const { members, isKeeper, hosts, port } = this.#options;
    const keepers = members.filter(({ id }) => isKeeper(id));
    if (keepers.length === 0) return;
    const names = [...new Set(keepers.map(({ host }) => host))];
    const answers = await Promise.all(names.map((host) => hosts.read(host, port, CONTENT, 'ch_version')));
    const views = answers.flatMap((answer) => (answer === null ? [] : (keeperMembers(answer.json) ?? [])));
    if (views.length === 0) return;
    await Promise.all(keepers.map((member) => this.#identify(member)));
    // Wait until all members of the connect string have a known server id; otherwise one could be listed twice.
    if (this.isOver || members.some(({ id }) => !this.#serverIds.has(id))) return;
    const named = new Set(this.#serverIds.values());
    const others = new Set(views.map(({ id }) => id).filter((id) => !named.has(id)));
    for (const id of others) this.#report(bestOf(views.filter((each) => each.id === id)));
  }

  async #identify(member: PolledMember): Promise<void> {
    if (this.#serverIds.has(member.id)) return;
    const answer = await askFourLetterWord(member, 'conf');
    const id = answer.outcome === 'text' ? wholeNumber(parseConf(answer.text), 'server_id') : null;
    if (id !== null) this.#serverIds.set(member.id, id);
  }

  #report(member: KeeperMember): void {
    const { endpoint, isObserver, isLeader, isAlive, silentMs } = member;
    const id = FIRST_ID + member.id;
    const role = isObserver ? 'observer' : 'voter';
    const listed = `${endpoint} ${role}`;
    if (this.#told.get(id) !== listed) {
      this.#told.set(id, listed);
      this.#emit(id, { type: 'memberListed', name: endpoint, address: endpoint, role });
    }
    if (isAlive === false) {
      const seconds = silentMs === null ? null : Math.round(silentMs / 1_000);
      const caused = because({ code: 'unheardByLeader', at: endpoint, seconds });
      this.#emit(id, { type: 'statusUnavailable', kind: 'unreachable', ...caused });
    } else if (isAlive === true || isLeader) {
      const mode: Mode = isLeader ? 'leader' : isObserver ? 'observer' : 'follower';
      this.#emit(id, { type: 'modeChanged', mode, ...because({ code: 'saidByOthers' }) });
    }
  }

  #emit(member: number, body: EventBody): void {
    this.#seq += 1;
    const stamp = { seq: this.#seq, atMs: performance.now(), wallMs: Date.now(), member };
    this.#options.accept({ ...stamp, ...body });
  }
}

/** Picks one of several reports about the same member: the leader's report if there is one, otherwise the first. */
function bestOf(views: readonly KeeperMember[]): KeeperMember {
  return views.find(({ isAlive }) => isAlive !== null) ?? (views[0] as KeeperMember);
}
