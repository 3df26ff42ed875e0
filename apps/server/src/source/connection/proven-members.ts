import { type Endpoint, formatEndpoint, proxyName, type ZooKeeper } from '@vivarium/client';
import type { Where } from '@vivarium/observe';
import { nullIf } from '@vivarium/platform';
import { StoredFileError } from '../../base/faults.ts';
import type { TreeCheck } from '../../storage/state/tree-check.ts';
import type { EnsembleClients } from './ensemble-clients.ts';
import { atAddress } from './member-resolver.ts';
import type { MemberList, MembersFile } from './members-file.ts';
import { identifyByRecord, identifyServer, type ServerIdentity } from './same-ensemble.ts';
import type { FoundServers } from './session-servers.ts';

export const NO_MEMBERS: MemberList = { config: null, members: [] };

/** A proof that took `SLOW_MS` holds for `SLOW_TTL_MS`. */
const [SLOW_MS, SLOW_TTL_MS] = [2_000, 10_000];

type Check = Pick<TreeCheck, 'known' | 'doubt' | 'ready'>;

/** The addresses at which the members of one ensemble have proven themselves. Polls and sessions use them. */
export class ProvenMembers implements FoundServers {
  /** The dashboard's own session, with which other servers are compared. */
  session: ZooKeeper | null = null;
  readonly #clients: EnsembleClients;
  readonly #check: Check | null;
  #file: MembersFile | null = null;
  /** Proofs that run or have just ended, by address. */
  readonly #checks = new Map<string, Promise<ServerIdentity['kind']>>();
  #list = NO_MEMBERS;

  constructor(clients: EnsembleClients, check: Check | null = null) {
    this.#clients = clients;
    this.#check = check;
  }

  /** Reads the list of an earlier run, without the addresses that are forbidden by now. */
  async load(file: MembersFile): Promise<void> {
    this.#file = file;
    const stored = await this.#file.read().catch(nullIf(StoredFileError));
    if (stored?.route !== routeOf(this.#clients)) return;
    const { config, members } = stored.list;
    const allowed = await Promise.all(members.map((each) => this.#clients.resolver.allows(each)));
    this.#list = { config, members: members.filter((_, index) => allowed[index]) };
  }

  get list(): MemberList {
    return this.#list;
  }

  /** Sessions reach the addresses behind a given name by that name. */
  get addresses(): Endpoint[] {
    if (this.#check?.doubt) return [];
    return this.#list.members
      .filter((each) => each.origin === 'line' && !this.#clients.isGiven(formatEndpoint(each)))
      .map(({ host, port }) => ({ host, port }));
  }

  get current(): Endpoint | null {
    const state = this.session?.state;
    return state?.name === 'connected' ? state.server : null;
  }

  /** Replaces the list, unless another ensemble answers at the given addresses. */
  async keep(list: MemberList): Promise<void> {
    if (JSON.stringify(list) === JSON.stringify(this.#list)) return;
    await this.#check?.ready();
    if (this.#check?.doubt) return;
    this.#list = list;
    void this.#file?.save({ route: routeOf(this.#clients), list });
  }

  /** Compares a server with the session `reference`, or without one, with the stored record of the tree. */
  async identify(where: Where, reference: ZooKeeper | null): Promise<ServerIdentity> {
    if (reference !== null) return identifyServer(this.#clients, reference, where);
    const knownMembers = this.#check?.known ?? null;
    const { config } = this.#list;
    if (knownMembers === null || config === null) return { kind: 'unknown' };
    return identifyByRecord(this.#clients, { tree: knownMembers, config }, where);
  }

  async check(server: Endpoint, address: string | null): Promise<ServerIdentity['kind']> {
    const { tls } = this.#clients.login;
    const where = tls === undefined ? server : { ...server, tls };
    const reference = this.current === null ? null : this.session;
    const reached = atAddress(where, address ?? server.host);
    const key = formatEndpoint(reached);
    const existing = this.#checks.get(key);
    if (existing !== undefined) return existing;
    // On a slow link a proof outlasts the attempt that asked for it, so the next attempt uses its result.
    const startedAtMs = performance.now();
    const kind = this.identify(reached, reference).then((identity) => identity.kind);
    this.#checks.set(key, kind);
    try {
      return await kind;
    } finally {
      const tookMs = performance.now() - startedAtMs;
      if (tookMs < SLOW_MS) this.#checks.delete(key);
      else setTimeout(() => this.#checks.delete(key), SLOW_TTL_MS).unref();
    }
  }

  async close(): Promise<void> {
    const file = this.#file;
    this.#file = null;
    await file?.settled();
  }
}

/** A list holds only for the way in which it was found. */
function routeOf({ servers, login: { tls, proxy } }: EnsembleClients): string {
  const secured = tls === undefined ? '' : ' with TLS';
  const via = proxy === undefined ? '' : ` via ${proxyName(proxy)}`;
  return `${servers.map(formatEndpoint).sort().join()}${secured}${via}`;
}
