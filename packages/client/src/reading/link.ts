import type { CallShape } from '../call.ts';
import type { Endpoint } from '../machine/host-list.ts';
import { limitsOf, type MachineLimits } from '../machine/limits.ts';
import type { ZooKeeperOptions } from '../options.ts';
import type { SessionDriver } from '../session-driver.ts';
import type { ZooKeeper } from '../zookeeper.ts';
import { FollowerSession } from './follower-session.ts';

/** Key of a client's `ClientInternals`. The package does not export it. */
export const LINK = Symbol('link');

/** The inner parts of a client that a `BulkReader` and `checkRequest` need. */
export interface ClientInternals {
  readonly chroot: string;
  readonly limits: MachineLimits;
  readonly choice: ZooKeeperOptions['serverChoice'];
  readonly beforeRead: (() => Promise<void> | undefined) | undefined;
  readonly follower: FollowerSession<ZooKeeper>;
  /** Returns the server of the open connection. */
  server(): Endpoint | undefined;
  /** Returns all servers that the client may dial. */
  servers(): readonly Endpoint[];
  /** Sends a request without calling `beforeRead`. */
  send<T>(shape: CallShape<T>, path: string | null, body: unknown, deadlineMs?: number): Promise<T>;
}

interface LinkParts extends Pick<ClientInternals, 'chroot' | 'send'> {
  readonly options: ZooKeeperOptions;
  readonly driver: SessionDriver;
  readonly siblingAt: (server: Endpoint) => ZooKeeper;
}

export function linkOf({ chroot, send, options, driver, siblingAt }: LinkParts): ClientInternals {
  const follower = new FollowerSession({
    hosts: driver.hosts,
    server: () => driver.machine.server,
    srvr: (server) => driver.ask(server, 'srvr'),
    siblingAt,
  });
  return {
    chroot,
    send,
    follower,
    server: () => driver.machine.server ?? undefined,
    servers: () => [...driver.hosts, ...(options.serverChoice?.spares() ?? [])],
    limits: limitsOf(options),
    choice: options.serverChoice,
    beforeRead: options.beforeRead,
  };
}
