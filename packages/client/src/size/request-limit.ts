import { DEFAULT_REQUEST_BYTES } from '../machine/limits.ts';
import { LINK } from '../reading/link.ts';
import type { ZooKeeper } from '../zookeeper.ts';
import { rosterOf, type TrialServer } from './roster.ts';
import { ServerLimit } from './server-limit.ts';
import { CERTAIN_BYTES, tryOwnServer, tryServer } from './trial.ts';

/** Requests up to this size are assumed to fit, so that everyday writes cost no trial. */
const ASSUMED_BYTES = 4_096;
/** Stands for the members of an ensemble whose configuration cannot be read. */
const UNLISTED_MEMBERS = 'server.*';

export interface RequestCheck {
  /** False if the client or a server refuses the size. */
  readonly fits: boolean;
  /** The address of the first member that refused, if the members were asked. */
  readonly refusedBy?: string;
  /** For a request that fits, but exceeds ZooKeeper's default limit: the members whose limit is unknown. */
  readonly uncheckedMembers: readonly string[];
}

const FITS: RequestCheck = { fits: true, uncheckedMembers: [] };
const TOO_LARGE: RequestCheck = { fits: false, uncheckedMembers: [] };

const limits = new WeakMap<ZooKeeper, RequestLimit>();

/**
 * Checks a request of this size, with the chroot added once, against the client's `maxRequestBytes` and the servers'
 * `jute.maxbuffer`. Servers do not report that, and close the connection of a longer request. So a read of the same
 * size is tried on another session, and its result is remembered.
 *
 * @param isSuspect whether the request has broken connections, so that even a small one is tried
 * @throws ZooKeeperError if no server answers
 */
export async function checkRequest(
  client: ZooKeeper,
  bytes: number,
  isSuspect = false,
): Promise<RequestCheck> {
  const link = client[LINK];
  const sent = bytes + Buffer.byteLength(link.chroot);
  if (sent > link.limits.maxRequestBytes) return TOO_LARGE;
  if (sent <= (isSuspect ? CERTAIN_BYTES : ASSUMED_BYTES)) return FITS;
  const limit = limits.getOrInsertComputed(client, () => new RequestLimit(client));
  // A member cannot follow a transaction far above its own limit, so all must accept more than the default.
  return sent > DEFAULT_REQUEST_BYTES ? limit.checkMembers(sent) : limit.checkOwnServer(sent);
}

/** Whether `checkRequest` accepts this size, and every smaller one, without asking a server. */
export function isSurelySmall(client: ZooKeeper, bytes: number): boolean {
  const { chroot, limits } = client[LINK];
  return bytes + Buffer.byteLength(chroot) <= Math.min(ASSUMED_BYTES, limits.maxRequestBytes);
}

/** Like `checkRequest`, but resolves only to whether nobody refuses the size. */
export async function fitsRequest(client: ZooKeeper, bytes: number, isSuspect = false): Promise<boolean> {
  return (await checkRequest(client, bytes, isSuspect)).fits;
}

/** The request limits of one client's servers. */
class RequestLimit {
  readonly #client: ZooKeeper;
  readonly #maxBytes: number;
  readonly #members = new Map<string, { generation: number | undefined; limit: ServerLimit }>();
  #own: ServerLimit | null = null;

  constructor(client: ZooKeeper) {
    this.#client = client;
    this.#maxBytes = client[LINK].limits.maxRequestBytes;
    // A server takes a new limit only when it restarts.
    client.subscribe(() => {
      this.#own = null;
      this.#members.clear();
    });
  }

  async checkOwnServer(bytes: number): Promise<RequestCheck> {
    this.#own ??= new ServerLimit(this.#maxBytes, Infinity);
    const { outcome } = await this.#own.check(bytes, (size) => tryOwnServer(this.#client, size));
    return outcome === 'accepted' ? FITS : TOO_LARGE;
  }

  async checkMembers(bytes: number): Promise<RequestCheck> {
    const { servers, names, isIncomplete } = await rosterOf(this.#client);
    const accepted = new Map<string | undefined, number | undefined>();
    // One at a time, because trials that share a slow link would time out, which looks like a refusal.
    for (const server of servers) {
      const result = await this.#limitOf(server).check(bytes, (size) => tryServer(server, size));
      if (result.outcome === 'refused') return { ...TOO_LARGE, refusedBy: server.address };
      if (result.outcome === 'accepted') accepted.set(server.address, result.idByte);
    }
    if (!accepted.has(this.#client.peer?.address) && !(await this.checkOwnServer(bytes)).fits)
      return TOO_LARGE;
    // Compare ids if possible, because several addresses may lead to the same member.
    const idBytes = new Set(accepted.values());
    const uncheckedMembers =
      names.size > 0
        ? [...names].filter(([id]) => !idBytes.has(id % 256)).map(([, name]) => name)
        : servers.map(({ address }) => address).filter((address) => !accepted.has(address));
    if (isIncomplete) uncheckedMembers.push(UNLISTED_MEMBERS);
    return { fits: true, uncheckedMembers };
  }

  #limitOf({ address, generation }: TrialServer): ServerLimit {
    const known = this.#members.get(address);
    if (known !== undefined && known.generation === generation) return known.limit;
    const limit = new ServerLimit(this.#maxBytes);
    this.#members.set(address, { generation, limit });
    return limit;
  }
}
