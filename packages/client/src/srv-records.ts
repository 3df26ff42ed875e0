import dns from 'node:dns';
import { formatEndpoint } from './connect-string.ts';
import type { Endpoint } from './machine/host-list.ts';

/** Least time between two lookups, ms. */
const PAUSE_MS = 1_000;

export interface SrvListener {
  /** Receives the servers whenever they have changed. There is at least one. */
  changed(servers: readonly Endpoint[]): void;
  /** Called for each failed lookup until one has succeeded. After that, a failure leaves the last servers in use. */
  failed(cause: string): void;
}

/** Looks up the servers of a `dns-srv://` name. Like Apache's client, it ignores priorities and weights. */
export class SrvRecords {
  private readonly name: string;
  private readonly listener: SrvListener;
  private readonly resolver = new dns.Resolver({ timeout: 2_000, tries: 2 });
  private state: 'ready' | 'busy' | 'stopped' = 'ready';
  private pause: NodeJS.Timeout | undefined;
  private known = '';

  constructor(name: string, listener: SrvListener) {
    this.name = name;
    this.listener = listener;
    // An own resolver can be cancelled, but does not follow the program's `dns.setServers` by itself.
    this.resolver.setServers(dns.getServers());
  }

  /** Starts a lookup, unless one is under way or has just ended. The first is repeated until it succeeds. */
  refresh(): void {
    if (this.state !== 'ready') return;
    this.state = 'busy';
    this.resolver.resolveSrv(this.name, (error, records = []) => {
      if (this.state === 'stopped') return;
      this.pause = setTimeout(() => {
        this.state = 'ready';
        if (this.known === '') this.refresh();
      }, PAUSE_MS);
      // The target "." says that the service is not offered (RFC 2782).
      const servers = records.flatMap(({ name: host, port }) =>
        !['', '.'].includes(host) && port > 0 ? { host, port } : [],
      );
      const found = servers.map(formatEndpoint).sort().join();
      if (found !== '' && found !== this.known) {
        this.known = found;
        this.listener.changed(servers);
      } else if (this.known === '')
        this.listener.failed(
          `the SRV records of ${this.name} cannot be resolved (${error?.code ?? 'ENODATA'})`,
        );
    });
  }

  stop(): void {
    this.state = 'stopped';
    clearTimeout(this.pause);
    this.resolver.cancel();
  }
}
