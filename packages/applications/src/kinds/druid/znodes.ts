import type { ZnodeKind } from '../../application.ts';

export const ZNODES = {
  root: { path: '', risk: 'harmful' },
  server: { path: 'internal-discovery/:role/:server', risk: 'harmful' },
  coordinators: { path: 'coordinator/**', risk: 'harmful' },
  overlords: { path: 'overlord/**', risk: 'harmful' },
  announcements: { path: 'announcements/**', risk: 'harmful' },
  segments: { path: 'segments/**', risk: 'harmful' },
  loadQueue: { path: 'loadQueue/**', risk: 'harmful' },
  indexer: { path: 'indexer/**', risk: 'harmful' },
} satisfies Record<string, ZnodeKind>;

export type DruidZnode = keyof typeof ZNODES;
