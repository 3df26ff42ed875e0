// The exports of the npm package `vivarium`. Removing one needs an upgrade step in the changelog.

export { type Acl, ErrorCode, Perms, type Stat } from '@vivarium/jute';
export type { ResolveHost } from './address-rotation.ts';
export type { CallOptions } from './call.ts';
export type {
  ClientState,
  KerberosFault,
  KerberosFaultCode,
  LoginRefusal,
  SessionFacts,
} from './client-state.ts';
export type { ConnectionFault, ConnectionFaultCode } from './connection-cause.ts';
export type { AuthCredentials, SaslCredentials, Secret } from './login/credentials.ts';
export type { KerberosCredentials } from './login/kerberos-credentials.ts';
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
export type { ServerChoice } from './server-choice.ts';
export { ProxyError, type SocksProxy } from './socks-tunnel.ts';
export { Transaction } from './transaction.ts';
export type { WatchCallback, WatchEvent, WatchLoss } from './watch-event.ts';
export { WatchStream } from './watch-stream.ts';
export { ZooKeeper } from './zookeeper.ts';
export { MultiError, ZooKeeperError } from './zookeeper-error.ts';
