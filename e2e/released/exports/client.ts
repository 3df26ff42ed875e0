// Lists every export of the first release of @vivarium/client. Removing one from the package fails the type check.
import type {
  Barrier,
  Configuration,
  Counter,
  Group,
  LeaderElection,
  Lock,
  Membership,
  Transaction,
  TreeCache,
  WatchStream,
  WorkQueue,
  ZooKeeper,
} from '@vivarium/client';

export type {
  AclRead,
  AcquireOptions,
  CacheChange,
  CachedNode,
  CallOptions,
  CandidateState,
  ChildrenRead,
  ClaimedItem,
  ClientState,
  ConfigurationVersion,
  ConnectString,
  Created,
  CreateModeName,
  CreateOptions,
  Endpoint,
  GroupMember,
  Identity,
  Lease,
  LeaseState,
  MembershipState,
  MultiReadOp,
  MultiReadResult,
  MultiResult,
  NodeData,
  NodeRead,
  Participant,
  ReadOptions,
  RecipeOptions,
  Reconfiguration,
  RemovableWatch,
  SessionFacts,
  WatchCallback,
  WatchEvent,
  WatchLoss,
  WatchMode,
  WriteOptions,
  ZooKeeperOptions,
} from '@vivarium/client';
export {
  Barrier,
  Configuration,
  Counter,
  DEFAULT_CLIENT_PORT,
  explain,
  Group,
  ItemInDoubtError,
  ItemLostError,
  LeaderElection,
  Lock,
  Membership,
  MultiError,
  OPEN_ACL,
  oneShotWatch,
  PlaceLostError,
  parseConnectString,
  ReadWriteLock,
  RecipeDeadlineError,
  SessionLostError,
  Transaction,
  TreeCache,
  WatchStream,
  WorkQueue,
  ZooKeeper,
  ZooKeeperError,
} from '@vivarium/client';

export type Methods = [
  Pick<
    ZooKeeper,
    | 'addWatch'
    | 'connect'
    | 'create'
    | 'delete'
    | 'exists'
    | 'getACL'
    | 'getAllChildrenNumber'
    | 'getChildren'
    | 'getConfig'
    | 'getData'
    | 'getEphemerals'
    | 'lastZxid'
    | 'multi'
    | 'multiRead'
    | 'outstanding'
    | 'reconfigure'
    | 'removeWatches'
    | 'setACL'
    | 'setData'
    | 'state'
    | 'subscribe'
    | 'sync'
    | 'watchWith'
    | 'whoAmI'
  >,
  Pick<WatchStream, 'return'>,
  Pick<Transaction, 'check' | 'commit' | 'create' | 'delete' | 'setData'>,
  Pick<Lock, 'acquire'>,
  Pick<Barrier, 'lift' | 'passed' | 'raise'>,
  Pick<Configuration, 'follow' | 'latest'>,
  Pick<Counter, 'get'>,
  Pick<LeaderElection, 'leading' | 'participants' | 'state' | 'subscribe'>,
  Pick<Group, 'members' | 'ready' | 'subscribe'>,
  Pick<Membership, 'joined' | 'leave' | 'setPayload' | 'state' | 'subscribe'>,
  Pick<TreeCache, 'children' | 'get' | 'ready' | 'size' | 'subscribe' | 'watching'>,
  Pick<WorkQueue, 'claim'>,
];
