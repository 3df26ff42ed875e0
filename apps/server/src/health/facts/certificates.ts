import { formatEndpoint } from '@vivarium/client';
import { HOUR_MS } from '@vivarium/timeline';
import { type CertificateEnd, certificateEnds } from '../../source/connection/certificate-ends.ts';
import type { Collector } from '../engine/collector.ts';
import { unansweredGaps } from './status.ts';

/** When the certificates of the servers and the dashboard's own end; null without TLS. It costs one handshake each. */
export const certificates: Collector<readonly CertificateEnd[] | null> = {
  name: 'certificates',
  cost: 'none',
  open: ({ source: { writer, status } }) => ({
    everyMs: 6 * HOUR_MS,
    async read() {
      if (writer.clients.login.tls === undefined) return { value: null };
      const polled = [...status.members];
      const value = await certificateEnds(writer.clients, polled);
      const silent = polled.filter((member) => !value.some(({ name }) => name === formatEndpoint(member)));
      return { value, gaps: unansweredGaps('TLS', silent) };
    },
  }),
};
