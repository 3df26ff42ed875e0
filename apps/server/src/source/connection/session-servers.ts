import { type Endpoint, formatEndpoint, type Roster, type ServerChoice } from '@vivarium/client';
import type { MemberList } from './members-file.ts';
import type { ServerIdentity } from './same-ensemble.ts';

/** What sessions need to know of the members that the connect string lacks. */
export interface FoundServers {
  readonly addresses: readonly Endpoint[];
  readonly list?: MemberList;
  /** The server of the dashboard's own session; null while that has no connection. */
  readonly current: Endpoint | null;
  /** Checks a server at the IP address that a connection has reached. */
  check(server: Endpoint, address: string | null): Promise<ServerIdentity['kind']>;
}

interface Connection {
  readonly found: FoundServers | null;
  readonly roster: ((config: string) => Promise<Roster>) | null;
  /** Whether an address, as `host:port`, is in the connect string. */
  isGiven(address: string): boolean;
}

/** Chooses the servers of one session: the given ones, and found members that prove again to be in the ensemble. */
export class SessionServers implements ServerChoice {
  /** Set if the session has a login that found members must not get. */
  isConfined: boolean;
  readonly #connection: Connection;

  constructor(connection: Connection, isConfined: boolean) {
    this.#connection = connection;
    this.isConfined = isConfined;
  }

  /** The found member that holds the dashboard's session, if any. The given servers have failed then, and may hang. */
  get first(): Endpoint | undefined {
    const current = this.#connection.found?.current ?? null;
    return current === null || this.#connection.isGiven(formatEndpoint(current)) ? undefined : current;
  }

  spares(): readonly Endpoint[] {
    return this.isConfined ? [] : (this.#connection.found?.addresses ?? []);
  }

  roster(config: string): Promise<Roster> | undefined {
    return this.#connection.roster?.(config);
  }

  async admits(server: Endpoint, address: string | null): Promise<boolean> {
    const { found } = this.#connection;
    // `TreeCheck` guards the given addresses, but only while the dashboard's own session uses them.
    const isGuarded = this.#connection.isGiven(formatEndpoint(server)) && this.first === undefined;
    return found === null || isGuarded || (await found.check(server, address)) === 'member';
  }
}
