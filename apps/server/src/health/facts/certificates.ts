import { type CertificateEnd, certificateEnds } from '../../source/connection/certificate-ends.ts';
import type { Collector } from '../engine/collector.ts';
import { unanswered } from './status.ts';

/** When the certificates of the servers and the dashboard's own end; null without TLS. It costs one handshake each. */
export const certificates: Collector<readonly CertificateEnd[] | null> = {
  name: 'certificates',
  cost: 'none',
  open: ({ source: { writer, status } }) => ({
    everyMs: 6 * 3_600_000,
    async read() {
      if (writer.clients.login.tls === undefined) return { value: null };
      const value = await certificateEnds(writer.clients);
      const named = status.viewModel.view().members.slice(0, writer.clients.servers.length);
      const silent = named.filter(({ address }) => !value.some(({ name }) => name === address));
      return {
        value,
        gaps: unanswered(
          'TLS',
          silent.map(({ address }) => ({ name: address })),
        ),
      };
    },
  }),
};
