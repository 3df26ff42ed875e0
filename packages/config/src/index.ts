export { ConfigError } from './config-error.ts';
export type {
  DeclaredAlerts,
  DeclaredDestination,
  DeclaredRule,
  DestinationKind,
} from './declared-alerts.ts';
export type {
  DeclaredEnsemble,
  DeclaredLogin,
  DeclaredTls,
  SecretSource,
} from './declared-ensemble.ts';
export type {
  DeclaredAccess,
  DeclaredServer,
  DeclaredSignIn,
  DeclaredTeam,
  Role,
} from './declared-team.ts';
export { connectionOf, type EnsembleConnection } from './ensemble-connection.ts';
export { KeyStores, stateOf } from './key-store.ts';
export { destinationAddress, loadAlerts } from './load-alerts.ts';
export { loadEnsemble } from './load-ensemble.ts';
export { loadTeam } from './load-team.ts';
export { isLoopback } from './loopback.ts';
export { readSecret } from './read-secret.ts';
export type { StoreContents } from './store-contents.ts';
export { TEAM_SCHEMA } from './team-schema.ts';
