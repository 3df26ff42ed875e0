import type { Endpoint } from '../machine/host-list.ts';

/** The session is closed when it has not been used for this long, ms. */
const IDLE_MS = 3_000;
/** Longest wait for the follower, ms. */
const DEADLINE_MS = 3_000;

/** The part of a client that this file needs. */
interface Session {
  readonly state: { readonly name: string };
  readonly outstanding: number;
  connect(options: { deadlineMs: number }): Promise<void>;
  sync(path: string, options: { deadlineMs: number }): Promise<void>;
  close(options: { deadlineMs: number }): Promise<void>;
}

export interface FollowerDeps<S> {
  /** The servers of the connect string. Credentials are never sent to any other. */
  readonly hosts: readonly Endpoint[];
  /** Returns the server of the client's own connection. */
  readonly server: () => Endpoint | null;
  readonly srvr: (server: Endpoint) => Promise<string | null>;
  /** Creates a client with the same credentials that connects to `server` first. */
  readonly siblingAt: (server: Endpoint) => S;
}

interface OpenSession<S> {
  readonly session: S;
  /** Settles when the first attempt to connect has ended. */
  readonly connected: Promise<void>;
  readonly idle: NodeJS.Timeout;
}

/** A second session of a client, which takes long reads off the leader. All readers of the client share it. */
export class FollowerSession<S extends Session> {
  private readonly deps: FollowerDeps<S>;
  private opened: OpenSession<S> | null = null;
  private closing: Promise<unknown> = Promise.resolve();
  private isEnded = false;

  constructor(deps: FollowerDeps<S>) {
    this.deps = deps;
  }

  /**
   * Returns the session once its member has every write that was acknowledged before this call. Returns null if the
   * client is not connected to a leader, or if no follower answers.
   */
  async synced(): Promise<S | null> {
    const follower = this.opened === null ? await this.findFollower() : null;
    if (follower !== null && !this.isEnded) this.opened ??= this.open(follower);
    if (this.opened === null) return null;
    const { session, connected } = this.opened;
    try {
      await connected;
      await session.sync('/', { deadlineMs: DEADLINE_MS });
      return session;
    } catch {
      return null;
    }
  }

  /** Returns whether `session` can take a read now, and keeps it open if so. */
  use(session: S): boolean {
    if (this.opened?.session !== session || session.state.name !== 'connected') return false;
    this.opened.idle.refresh();
    return true;
  }

  /** Closes the session; `synced` may open another. */
  drop(): void {
    if (this.opened === null) return;
    const { session, connected, idle } = this.opened;
    this.opened = null;
    clearTimeout(idle);
    // A session that is closed during its handshake would be left to expire.
    const close = () => session.close({ deadlineMs: DEADLINE_MS });
    this.closing = Promise.all([this.closing, connected.then(close, close)]).then(() => undefined);
  }

  /** Closes the session for good. */
  async end(): Promise<void> {
    this.isEnded = true;
    this.drop();
    await this.closing;
  }

  private open(follower: Endpoint): OpenSession<S> {
    const session = this.deps.siblingAt(follower);
    const idle = setTimeout(() => (session.outstanding > 0 ? idle.refresh() : this.drop()), IDLE_MS);
    return { session, idle, connected: session.connect({ deadlineMs: DEADLINE_MS }) };
  }

  private async findFollower(): Promise<Endpoint | null> {
    const { hosts, srvr } = this.deps;
    const own = this.deps.server();
    const modeOf = async (server: Endpoint) => /^Mode: (\w+)/m.exec((await srvr(server)) ?? '')?.[1];
    if (own === null || hosts.length < 2 || (await modeOf(own)) !== 'leader') return null;
    for (const host of hosts) {
      if (this.isEnded) break;
      if (host !== own && ['follower', 'observer'].includes((await modeOf(host)) ?? '')) return host;
    }
    return null;
  }
}
