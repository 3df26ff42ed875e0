export { ErrorCode, type Stat } from '@vivarium/jute';
export type { ResolveHost } from './address-rotation.ts';
export { rotatingLookup } from './address-rotation.ts';
export type { CallOptions } from './call.ts';
export { claimPort, isStranger } from './claimed-ports.ts';
export type {
  ClientState,
  KerberosFaultCode,
  SessionFacts,
} from './client-state.ts';
export {
  type ConnectString,
  formatConnectString,
  formatEndpoint,
  parseConnectString,
  parseSessionTarget,
  withoutChroot,
} from './connect-string.ts';
export type { ConnectionFault, ConnectionFaultCode } from './connection-cause.ts';
export { connectionFault } from './connection-cause.ts';
export { type Dialled, dial, dialTls, type Route, socketOf, startTls } from './dial.ts';
export { type HandOverReport, handOver, measureHandOver } from './hand-over.ts';

export type { KerberosCredentials } from './login/kerberos-credentials.ts';
export type { Endpoint } from './machine/host-list.ts';
export {
  type CreateModeName,
  type CreateOptions,
  type MultiResult,
  type NodeData,
  OPEN_ACL,
} from './multi.ts';
export type { AclRead, ChildrenRead, Created, Identity, NodeRead } from './operations.ts';
export type {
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
export { Configuration } from './recipes/configuration.ts';
export { Counter } from './recipes/counter.ts';
export { type CandidateState, LeaderElection } from './recipes/election.ts';
export { Group, Membership } from './recipes/group.ts';
export type { Hold, LeaseState } from './recipes/hold.ts';
export type { Lease } from './recipes/lease.ts';
export { Lock, ReadWriteLock } from './recipes/lock.ts';
export { PlaceLostError, SessionLostError } from './recipes/recipe-error.ts';

export { type CacheChange, TreeCache } from './recipes/tree-cache.ts';
export { ItemLostError, WorkQueue } from './recipes/work-queue.ts';
export { RelayedSocket } from './relayed-socket.ts';
export type { ServerChoice } from './server-choice.ts';
export { createRequestBytes, setRequestBytes } from './size/request-bytes.ts';
export { checkRequest, fitsRequest, isSurelySmall } from './size/request-limit.ts';
export type { Roster, TrialServer } from './size/roster.ts';
export { isRefusedTrial } from './size/trial.ts';
export { NOT_FORWARDED, ProxyError, type SocksProxy } from './socks-tunnel.ts';
export { Transaction } from './transaction.ts';
export { isTunnel, JumpHostError, proxyName, type Tunnel, TunnelError } from './tunnel.ts';
export type { WatchCallback, WatchEvent } from './watch-event.ts';
export { oneShotWatch } from './watch-event.ts';
export { WatchStream } from './watch-stream.ts';
export { ZooKeeper } from './zookeeper.ts';
export { MultiError, ZooKeeperError } from './zookeeper-error.ts';
