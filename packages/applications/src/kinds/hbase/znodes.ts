import type { ZnodeKind } from '../../application.ts';
import { inShell } from './commands.ts';

export const znodes = {
  running: { path: 'running', risk: 'harmful' },
  master: { path: 'master', risk: 'harmful' },
  standby: { path: 'backup-masters/:server', risk: 'harmful' },
  regionServer: { path: 'rs/:server', risk: 'harmful' },
  regionServers: { path: 'rs', risk: 'harmful' },
  meta: { path: 'meta-region-server*', risk: 'harmful' },
  id: { path: 'hbaseid', risk: 'harmful' },
  table: { path: 'table/:table', risk: 'harmful' },
  transition: { path: 'region-in-transition/**', risk: 'harmful' },
  split: { path: 'splitWAL/**', risk: 'harmful' },
  peerState: { path: 'replication/peers/:peer/peer-state', risk: 'harmful' },
  peer: {
    path: 'replication/peers/:peer',
    risk: 'harmful',
    command: ({ peer = '' }) => inShell('remove_peer', peer),
  },
  log: { path: 'replication/rs/:server/:queue/:log', risk: 'harmful' },
  queues: { path: 'replication/rs/**', risk: 'harmful' },
  replication: { path: 'replication/**', risk: 'harmful' },
  // ZKSecretWatcher.java
  tokenKeys: { path: 'tokenauth/keys/**', risk: 'harmful', secret: '/**/tokenauth/keys' },
} satisfies Record<string, ZnodeKind>;

export type HBaseZnode = keyof typeof znodes;
