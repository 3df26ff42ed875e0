import { type ActivityClient, hostOf } from '@vivarium/contract';
import { hex64 } from '@vivarium/jute';
import type { ApplicationRegistry } from '../../../features/applications/application-registry.ts';
import type { KnownClient } from '../../../features/applications/tracker/known-clients.ts';
import type { SessionAliases } from '../../../storage/session-aliases.ts';
import type { EventLog } from './event-log.ts';

/** Number of sessions whose addresses are kept in memory. */
const ADDRESSES_MAX = 100_000;

export interface ClientRegistryDeps {
  readonly log: EventLog;
  readonly aliases: SessionAliases;
  readonly applications: Pick<ApplicationRegistry, 'clientOf' | 'continueWith'>;
  /** Whether the given session was opened by this dashboard process. */
  readonly isOwn: (session: bigint) => boolean;
}

/**
 * Maps session ids to client details, even after a session has ended. Transactions carry only the session id, so the
 * client address comes from the members.
 */
export class ClientRegistry {
  readonly #deps: ClientRegistryDeps;
  readonly #addresses = new Map<bigint, string>();
  readonly #own = new Set<bigint>();

  constructor(deps: ClientRegistryDeps) {
    this.#deps = deps;
    const { log, aliases, applications } = deps;
    const roles = new Map<string, KnownClient>();
    for (const event of log.events) {
      if (event.kind !== 'client') continue;
      const id = BigInt(event.session);
      if (event.address !== undefined) this.#keep(id, event.address);
      if (event.role !== undefined) roles.set(aliases.of(id), event.role);
      if (event.own === true) this.#own.add(id);
    }
    applications.continueWith(roles, (alias, role) => {
      const id = aliases.idOf(alias);
      if (id !== null) log.add({ kind: 'client', session: hex64(id), role });
    });
  }

  /** Records a session's client address. A bare host does not replace a known `host:port` with the same host. */
  note(session: bigint, address: string): void {
    const id = BigInt.asUintN(64, session);
    if (id === 0n || address === '' || [this.addressOf(id), this.hostOf(id)].includes(address)) return;
    // A substring would keep the member's whole list of connections in memory.
    const copy = structuredClone(address);
    this.#keep(id, copy);
    this.#deps.log.add({ kind: 'client', session: hex64(id), address: copy });
  }

  #keep(id: bigint, address: string): void {
    this.#addresses.delete(id);
    this.#addresses.set(id, address);
    const [oldest] = this.#addresses.keys();
    if (this.#addresses.size > ADDRESSES_MAX && oldest !== undefined) this.#addresses.delete(oldest);
  }

  /** Whether this dashboard opened the session, in this run or an earlier one. */
  isOwn(id: bigint): boolean {
    if (this.#own.has(id)) return true;
    if (!this.#deps.isOwn(id)) return false;
    this.#own.add(id);
    this.#deps.log.add({ kind: 'client', session: hex64(id), own: true });
    return true;
  }

  addressOf(id: bigint): string | null {
    return this.#addresses.get(id) ?? null;
  }

  /** Returns the host of a session's client, or null if unknown. Unlike the port, the host survives a reconnect. */
  hostOf(id: bigint): string | null {
    const address = this.addressOf(id);
    return address === null ? null : hostOf(address);
  }

  view(id: bigint): ActivityClient {
    const alias = this.#deps.aliases.of(id);
    return {
      alias,
      session: hex64(id),
      address: this.addressOf(id),
      role: this.#deps.applications.clientOf(alias),
      own: this.isOwn(id),
    };
  }
}

/** Whether an address matches `wanted`: `host:port`, a host, or a network prefix such as `10.0.2.`. */
export function isAt(address: string | null, wanted: string): boolean {
  return address === wanted || address?.startsWith(wanted.endsWith('.') ? wanted : `${wanted}:`) === true;
}
