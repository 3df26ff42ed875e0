import type { ZnodeKind } from '../../application.ts';
import { BREADCRUMB, LOCK } from '../hadoop-elector.ts';

export const znodes = {
  lock: { path: LOCK, risk: 'harmful' },
  breadcrumb: { path: BREADCRUMB, risk: 'harmful' },
  root: { path: '', risk: 'harmful' },
} satisfies Record<string, ZnodeKind>;

export type HdfsZnode = keyof typeof znodes;
