import type { ZnodeKind } from '../../application.ts';
import { type BookkeeperZnode as LedgerZnode, ZNODES as OF_BOOKKEEPER } from '../bookkeeper/znodes.ts';

/** Pulsar's ledgers must be removed through their topics, so BookKeeper's command for them is left out. */
const IN_LEDGERS = Object.fromEntries(
  Object.entries<ZnodeKind>(OF_BOOKKEEPER).map(([key, { command, ...kind }]) => [
    key,
    {
      ...kind,
      path: kind.path === '' ? 'ledgers' : `ledgers/${kind.path}`,
      ...(key === 'cookie' ? { command } : {}),
    },
  ]),
) as Record<LedgerZnode, ZnodeKind>;

export const ZNODES = {
  root: { path: '', risk: 'harmful' },
  ...IN_LEDGERS,
  broker: { path: 'loadbalance/brokers/:broker', risk: 'harmful' },
  leader: { path: 'loadbalance/leader', risk: 'rebuilt' },
  load: { path: 'loadbalance/**', risk: 'harmful' },
  owner: { path: 'namespace/**', risk: 'harmful' },
  subscription: {
    path: 'managed-ledgers/:tenant/:namespace/persistent/:topic/:subscription',
    risk: 'harmful',
  },
  topic: { path: 'managed-ledgers/:tenant/:namespace/persistent/:topic', risk: 'harmful' },
  topics: { path: 'managed-ledgers/**', risk: 'harmful' },
  schemas: { path: 'schemas/**', risk: 'harmful' },
  // ClusterDataImpl.java has the parameters of authentication and the passwords of key stores.
  cluster: { path: 'admin/clusters/:cluster', risk: 'harmful', secret: '/**/admin/clusters/*' },
  policies: { path: 'admin/**', risk: 'harmful' },
} satisfies Record<string, ZnodeKind>;

export type PulsarZnode = keyof typeof ZNODES;
