import type { Endpoint } from './machine/host-list.ts';
import type { Roster } from './size/roster.ts';

/** Lets a caller that discovers members extend the connect string while the client runs. */
export interface ServerChoice {
  /** The server to dial first. It must be in the connect string or among the spares. */
  readonly first?: Endpoint | undefined;
  /** Returns the servers to try after those of the connect string. Called before each attempt. */
  spares(): readonly Endpoint[];
  /**
   * Decides whether to ask a server for a new session. The connection is open, but nothing has been sent. A resumed
   * session is not checked, because only its own ensemble accepts it.
   *
   * @param address the IP address that was reached; null through a proxy
   */
  admits(server: Endpoint, address: string | null): Promise<boolean>;
  /**
   * Returns the members whose limits `checkRequest` tries; undefined for the servers that the client may dial.
   *
   * @param config the current text of /zookeeper/config; "" if there is none
   */
  roster?(config: string): Promise<Roster> | undefined;
}
