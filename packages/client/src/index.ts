export { type Acl, ErrorCode, Perms, type Stat } from '@vivarium/jute';
export type { ResolveHost } from './address-rotation.ts';
export { rotatingLookup } from './address-rotation.ts';
export type { CallOptions } from './call.ts';
export { claimPort, isStranger } from './claimed-ports.ts';
export type {
  ClientState,
  KerberosFault,
  KerberosFaultCode,
  LoginRefusal,
  SessionFacts,
} from './client-state.ts';
export {
  type ConnectString,
  DEFAULT_CLIENT_PORT,
  formatConnectString,
  formatEndpoint,
  parseConnectString,
  parseSessionTarget,
  withChroot,
  withoutChroot,
} from './connect-string.ts';
export type { ConnectionFault, ConnectionFaultCode } from './connection-cause.ts';
export {
  connectionFault,
  type Progress,
} from './connection-cause.ts';
export { type Dialled, dial, dialTls, type Route, socketOf, startTls } from './dial.ts';
export { type HandOverReport, handOver, measureHandOver } from './hand-over.ts';
export type { AuthCredentials, SaslCredentials, Secret } from './login/credentials.ts';
export type { KerberosCredentials } from './login/kerberos-credentials.ts';
export type { Endpoint } from './machine/host-list.ts';
export {
  type CreateModeName,
  type CreateOptions,
  type MultiReadOp,
  type MultiReadResult,
  type MultiResult,
  type NodeData,
  OPEN_ACL,
} from './multi.ts';
export type { AclRead, ChildrenRead, Created, Identity, NodeRead } from './operations.ts';
export type {
  CreateCallOptions,
  ReadOptions,
  Reconfiguration,
  RemovableWatch,
  WatchMode,
  WriteOptions,
  ZooKeeperOptions,
} from './options.ts';
export { readOptions } from './read-options.ts';
export { type BulkOptions, BulkReader, type HoldBack, type Refusal } from './reading/bulk-reader.ts';
export { type Visit, type WalkOptions, walk } from './reading/walk.ts';
export { Barrier } from './recipes/barrier.ts';
export { Configuration, type ConfigurationVersion } from './recipes/configuration.ts';
export { Counter } from './recipes/counter.ts';
export { type CandidateState, LeaderElection, type Participant } from './recipes/election.ts';
export { Group, type GroupMember, Membership, type MembershipState } from './recipes/group.ts';
export type { Hold, LeaseState } from './recipes/hold.ts';
export type { Lease } from './recipes/lease.ts';
export { type AcquireOptions, Lock, ReadWriteLock } from './recipes/lock.ts';
export { PlaceLostError, RecipeDeadlineError, SessionLostError } from './recipes/recipe-error.ts';
export type { RecipeOptions } from './recipes/term.ts';
export { type CacheChange, type CachedNode, TreeCache } from './recipes/tree-cache.ts';
export { type ClaimedItem, ItemInDoubtError, ItemLostError, WorkQueue } from './recipes/work-queue.ts';
export { RelayedSocket } from './relayed-socket.ts';
export type { ServerChoice } from './server-choice.ts';
export { createRequestBytes, setRequestBytes } from './size/request-bytes.ts';
export { checkRequest, fitsRequest, type RequestCheck } from './size/request-limit.ts';
export type { Roster, TrialServer } from './size/roster.ts';
export { isRefusedTrial } from './size/trial.ts';
export { NOT_FORWARDED, ProxyError, type SocksProxy } from './socks-tunnel.ts';
export { Transaction } from './transaction.ts';
export { isTunnel, JumpHostError, proxyName, type Tunnel, TunnelError } from './tunnel.ts';
export type { WatchCallback, WatchEvent, WatchLoss } from './watch-event.ts';
export { oneShotWatch } from './watch-event.ts';
export { WatchStream } from './watch-stream.ts';
export { ZooKeeper } from './zookeeper.ts';
export { explain, MultiError, ZooKeeperError } from './zookeeper-error.ts';
