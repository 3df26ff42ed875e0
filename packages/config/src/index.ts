export type { DeclaredAccess } from './access.ts';
export {
  ALERT_EVENTS,
  type AlertEventKind,
  type DeclaredAlerts,
  type DeclaredDestination,
  type DeclaredRule,
  type DestinationKind,
} from './alerts.ts';
export type { DeclaredApplication } from './applications.ts';
export {
  BACKUP_SOURCES,
  checkKeep,
  type DeclaredBackups,
  type DeclaredKeep,
  type DeclaredS3,
  isInvalidKeep,
  parseBackupInterval,
  parseBackupKeep,
  parseTimeOfDay,
  recipientMistake,
  validKeep,
} from './backups.ts';
export { clientSettingsOf } from './client-files/client-settings.ts';
export {
  type ClientText,
  isClientFile,
  parseClientFlags,
  parseClientText,
  readClientText,
} from './client-files/client-text.ts';
export { type PastedConnection, readPastedConnection } from './client-files/pasted-connection.ts';
export { chosenText, type SkippedSetting, skippedText } from './client-files/written-setting.ts';
export { ConfigError } from './config-error.ts';
export { decodedText } from './decoded-text.ts';
export { destinationAddress, destinationSecret } from './destination-address.ts';
export { parseDuration } from './duration.ts';
export { editDistance } from './edit-distance.ts';
export type { DeclaredEnsemble } from './ensemble.ts';
export { connectionOf, withKerberos, withOptions } from './ensemble-connection.ts';
export { hasWildcards, widenedPath } from './guard-paths.ts';
export { type JaasModule, readJaasFile } from './java/jaas-file.ts';
export { cutProperties, systemProperties, withFlags } from './java/java-flags.ts';
export { MalformedEscape, parseProperties, replaceProperties } from './java/properties.ts';
export {
  ACTIVE_PROFILE_KEY,
  DEFAULT_PROFILE,
  documentsOfProperties,
  PROFILE_CONDITION_KEY,
  SpringProfiles,
} from './java/spring-profiles.ts';
export { checkKerberosFiles, type DeclaredKerberos, KERBEROS_FLAGS, TYPED_CACHE } from './kerberos.ts';
export { KeyStores, stateOf } from './key-store.ts';
export { loadAlerts, loadEnsemble, loadS3, loadTeam } from './load.ts';
export { isLoopback } from './loopback.ts';
export { pemText } from './pem-text.ts';
export { isProdTag } from './prod-tag.ts';
export { proxyAddress, proxyOfFlag } from './proxy.ts';
export { readSecret } from './read-secret.ts';
export { withoutPasswords } from './redact.ts';
export { ROUTE_FLAGS, type RouteOptions } from './route.ts';
export type { DeclaredServer } from './server.ts';
export type { DeclaredSignIn } from './sign-in.ts';
export type { StoreContents } from './store-contents.ts';
export { type DeclaredTeam, TEAM_SCHEMA } from './team.ts';
export {
  adminOf,
  hasTeamVariables,
  printableYamlOf,
  type TeamSource,
  unreadVariables,
  yamlOfVariables,
} from './team-variables.ts';
export {
  type DeclaredTunnel,
  isKubeName,
  type KubeTarget,
  kubeConnectString,
  type SshTarget,
  tunnelOf,
  withRoute,
} from './tunnel.ts';
export {
  overrideWatch,
  WATCH_FLAGS,
  type WatchOptions,
  type WatchOverrides,
} from './watch.ts';
export { yamlMistakeOf } from './yaml-mistake.ts';
