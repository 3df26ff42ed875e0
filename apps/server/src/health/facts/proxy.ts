import type { Reason } from '@vivarium/timeline';
import type { Collector } from '../engine/collector.ts';

interface ProxyFact {
  readonly connectString: string;
  /** Null while the proxy works. */
  readonly failure: Extract<Reason, { code: 'proxyFailed' }> | null;
}

/** The state of the SOCKS proxy, from the status poll; null without one. */
export const proxy: Collector<ProxyFact | null> = {
  name: 'proxy',
  cost: 'none',
  open: ({ source: { status, writer } }) => ({
    everyMs: 0,
    read() {
      const { route, connectString } = writer.clients;
      if (route.proxy === undefined) return { value: null };
      const reason = status.dataSources().find(({ name }) => name === 'status-poll')?.reason;
      return { value: { connectString, failure: reason?.code === 'proxyFailed' ? reason : null } };
    },
  }),
};
