import { APPLICATIONS } from '@vivarium/applications';
import type { EndedSession } from '@vivarium/contract';

/** Maximum number of sessions whose role (such as Kafka broker) is remembered, including sessions that have ended. */
const REMEMBERED_MAX = 5_000;

const NAMED_BY_DATA: ReadonlySet<string> = new Set(
  APPLICATIONS.flatMap(({ namedByData = [] }) => namedByData),
);

/** `path` is the client's znode. Earlier releases did not store it. */
export type KnownClient = NonNullable<EndedSession['client']> & { readonly path?: string };
export type StoreClient = (session: string, client: KnownClient) => void;

/** The role and name of each session of an application, such as a Kafka broker. They remain after a session ends. */
export class KnownClients {
  readonly #masksBelow: (path: string) => boolean;
  /** By session alias. The least recently seen client comes first. */
  readonly #clients = new Map<string, KnownClient>();
  #store: StoreClient | null = null;

  constructor(masksBelow: (path: string) => boolean) {
    this.#masksBelow = masksBelow;
  }

  /**
   * Restores the clients that were saved before a restart, keyed by session alias. From then on, `store` is called for
   * each client that is new or changes its role.
   */
  continueWith(earlier: ReadonlyMap<string, KnownClient>, store: StoreClient): void {
    const listed = new Map(this.#clients);
    this.#clients.clear();
    this.#store = null;
    this.keep(earlier);
    this.#store = store;
    this.keep(listed);
  }

  /** Returns null if the session was never recognised as the client of an application. A masked name is empty. */
  of(session: string): EndedSession['client'] {
    const existing = this.#clients.get(session);
    if (existing === undefined) return null;
    const { path = '/', ...client } = existing;
    return NAMED_BY_DATA.has(client.role) && this.#masksBelow(path) ? { ...client, name: '' } : client;
  }

  keep(clients: ReadonlyMap<string, KnownClient>): void {
    for (const [session, client] of clients) {
      if (this.#clients.get(session)?.role !== client.role) this.#store?.(session, client);
      this.#clients.delete(session);
      this.#clients.set(session, client);
    }
    for (const session of this.#clients.keys()) {
      if (this.#clients.size <= REMEMBERED_MAX) break;
      this.#clients.delete(session);
    }
  }
}
