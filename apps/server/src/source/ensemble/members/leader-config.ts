import { formatEndpoint } from '@vivarium/client';
import { readConfiguration, type Where } from '@vivarium/observe';
import type { ServerIdentity } from '../../connection/same-ensemble.ts';
import { hasServerLines, serverIdOf } from './server-lines.ts';

/** Attempts at one server in one epoch, each of which opens a session there. */
const ATTEMPTS_MAX = 3;

/** A polled member, and since when it has served. It can have other lines after a restart. */
type ServingMember = Where & { readonly sinceMs: number | null };

interface Roles {
  readonly epoch: number | null;
  readonly leader: ServingMember | null;
  readonly followers: readonly ServingMember[];
  /** The address of the dashboard's session. That of a service can lead to any of them. */
  readonly sessionAt: string | undefined;
}

/**
 * Without `reconfig`, each follower shows the lines of its own zoo.cfg in /zookeeper/config, also one that the others
 * have removed. The leader's lines decide the quorum, and change only with the epoch. However, an Apache server that has
 * led since its start shows those of its last snapshot, which lack the members that were added since.
 */
export class LeaderConfig {
  readonly #identify: (where: Where) => Promise<ServerIdentity>;
  readonly #reads = new Map<string, { readonly identity: ServerIdentity; readonly attempts: number }>();
  #last: { readonly own: string; readonly term: string; readonly text: string } | null = null;
  /** The followers' latest answer, which also holds while they are down. A term is an epoch with its leader. */
  #reported: { readonly term: string; readonly text: string } | null = null;
  /** The term in which a follower has shown that the leader's lines are complete. */
  #confirmedTerm: string | null = null;

  constructor(identify: (where: Where) => Promise<ServerIdentity>) {
    this.#identify = identify;
  }

  /** Returns the leader's configuration, or `own`, that of the session's server, if the leader's cannot be read. */
  async of(own: string, { epoch, leader, followers, sessionAt }: Roles): Promise<string> {
    const hasSession = (where: Where): boolean => formatEndpoint(where) === sessionAt;
    const last = this.#last?.own === own ? this.#last : null;
    const term = `${epoch} ${leader && formatEndpoint(leader)}`;
    if (last?.term !== term) this.#reads.clear();
    const read = leader === null || hasSession(leader) ? null : await this.#read(leader);
    let text = (leader === null ? last?.text : read?.config) ?? own;
    const mayBeOutdated = addsMembers(own, text) || (leader !== null && !followers.some(hasSession));
    if (mayBeOutdated && this.#confirmedTerm !== term) {
      const reported = await this.#byFollowers(text, followers);
      if (reported === text && leader !== null) this.#confirmedTerm = term;
      if (reported !== null) this.#reported = { term, text: reported };
      if (this.#reported?.term === term) ({ text } = this.#reported);
    } else if (read !== null) this.#confirmedTerm = term;
    this.#last = { own, term, text };
    return text;
  }

  /**
   * Asks the followers that `text` lists. Returns their configuration if they all have further members, `text` if one
   * has not, and null if none can be read.
   */
  async #byFollowers(text: string, followers: readonly ServingMember[]): Promise<string | null> {
    const lines = readConfiguration(text).members;
    let reported: string | null = null;
    for (const follower of followers) {
      const read = await this.#read(follower);
      if (read === null || serverIdOf(read.idByte, lines) === null) continue;
      if (!addsMembers(read.config, text)) return text;
      reported = read.config;
    }
    return reported;
  }

  async #read({ sinceMs, ...where }: ServingMember): Promise<(ServerIdentity & { kind: 'member' }) | null> {
    const key = `${formatEndpoint(where)} ${sinceMs}`;
    let read = this.#reads.get(key) ?? { identity: { kind: 'unknown' }, attempts: 0 };
    if (read.identity.kind === 'unknown' && read.attempts < ATTEMPTS_MAX)
      read = { identity: await this.#identify(where), attempts: read.attempts + 1 };
    this.#reads.set(key, read);
    return read.identity.kind === 'member' && hasServerLines(read.identity.config) ? read.identity : null;
  }
}

function addsMembers(config: string, base: string): boolean {
  const { members } = readConfiguration(config);
  const memberIds = [...readConfiguration(base).members.keys()];
  return members.size > memberIds.length && memberIds.every((sid) => members.has(sid));
}
