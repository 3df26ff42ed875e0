import {
  type Acl,
  addWatchRequest,
  authPacket,
  create2Response,
  createRequest,
  createResponse,
  createTtlRequest,
  deleteRequest,
  getAclResponse,
  getAllChildrenNumberResponse,
  getChildren2Response,
  getDataResponse,
  getEphemeralsRequest,
  getEphemeralsResponse,
  NO_SESSION,
  OpCode,
  pathRecord,
  reconfigRequest,
  type Stat,
  setAclRequest,
  setDataRequest,
  statResponse,
  watchedRequest,
  watcherTypeRequest,
  whoAmIResponse,
  ZERO_ZXID,
} from '@vivarium/jute';
import type { CallShape } from './call.ts';
import { OPEN_ACL } from './multi.ts';
import type { Reconfiguration } from './options.ts';

// This file defines one constant per operation of the client protocol. Each holds the op code, the codecs for request
// and reply, and how the result is built.

/** Placeholder stat for a node that was deleted before its stat could be read. */
export const NO_STAT: Stat = {
  czxid: ZERO_ZXID,
  mzxid: ZERO_ZXID,
  ctime: 0,
  mtime: 0,
  version: 0,
  cversion: 0,
  aversion: 0,
  ephemeralOwner: NO_SESSION,
  dataLength: 0,
  numChildren: 0,
  pzxid: ZERO_ZXID,
};

type Strip = (path: string) => string;
type StatOf = (path: string) => Promise<Stat>;

export interface Created {
  /** Path of the new node, including its number if the mode is sequential. */
  readonly path: string;
  readonly stat: Stat;
}

export interface NodeRead {
  /** Null if the node was created without data, which differs from empty data. */
  readonly data: Uint8Array | null;
  readonly stat: Stat;
}

export interface ChildrenRead {
  /** Names, not paths, in the order of the server's reply. */
  readonly children: string[];
  readonly stat: Stat;
}

export interface AclRead {
  readonly acl: Acl[];
  readonly stat: Stat;
}

export interface Identity {
  readonly scheme: string;
  readonly user: string;
}

const nothing = () => undefined;
const theStat = (reply: { stat: Stat }) => reply.stat;

/** Fallback `create` for servers before 3.5. Their reply has only the path, so a second request reads the stat. */
const CREATE_AND_READ: CallShape<Created> = {
  op: OpCode.create,
  bodyCodec: createRequest,
  replyCodec: createResponse,
  finish: async ({ path }: { path: string }, strip: Strip, statOf: StatOf): Promise<Created> => ({
    path: strip(path),
    stat: await statOf(path),
  }),
};

const createdShape = {
  bodyCodec: createRequest,
  replyCodec: create2Response,
  finish: ({ path, stat }: { path: string; stat: Stat }, strip: Strip): Created => ({
    path: strip(path),
    stat,
  }),
};

export const CREATE: Readonly<Record<number, CallShape<Created>>> = {
  [OpCode.create2]: { ...createdShape, op: OpCode.create2, older: CREATE_AND_READ },
  [OpCode.createContainer]: { ...createdShape, op: OpCode.createContainer },
  [OpCode.createTTL]: { ...createdShape, op: OpCode.createTTL, bodyCodec: createTtlRequest },
};

const thePath = ({ path }: { path: string }, strip: Strip): string => strip(path);

/**
 * Variants of `create` that return only the path. Because no stat is needed, persistent and ephemeral nodes are created
 * with the plain `create` op code, which every server supports.
 */
export const CREATE_NODE: Readonly<Record<number, CallShape<string>>> = {
  [OpCode.create2]: {
    op: OpCode.create,
    bodyCodec: createRequest,
    replyCodec: createResponse,
    finish: thePath,
  },
  [OpCode.createContainer]: { ...createdShape, op: OpCode.createContainer, finish: thePath },
  [OpCode.createTTL]: {
    ...createdShape,
    op: OpCode.createTTL,
    bodyCodec: createTtlRequest,
    finish: thePath,
  },
};

export const DELETE: CallShape<void> = {
  op: OpCode.delete,
  bodyCodec: deleteRequest,
  replyCodec: null,
  finish: nothing,
};

export const EXISTS: CallShape<Stat | null> = {
  op: OpCode.exists,
  bodyCodec: watchedRequest,
  replyCodec: statResponse,
  finish: theStat,
  whenAbsent: null,
};

export const GET_DATA: CallShape<NodeRead> = {
  op: OpCode.getData,
  bodyCodec: watchedRequest,
  replyCodec: getDataResponse,
  // The bytes belong to the received chunk, which is reused: copy them for the caller.
  finish: ({ data, stat }: NodeRead) => ({ data: data === null ? null : data.slice(), stat }),
};

export const RECONFIG: CallShape<NodeRead> = {
  op: OpCode.reconfig,
  bodyCodec: reconfigRequest,
  replyCodec: getDataResponse,
  finish: GET_DATA.finish,
};

export const SET_DATA: CallShape<Stat> = {
  op: OpCode.setData,
  bodyCodec: setDataRequest,
  replyCodec: statResponse,
  finish: theStat,
};

export const GET_ACL: CallShape<AclRead> = {
  op: OpCode.getACL,
  bodyCodec: pathRecord,
  replyCodec: getAclResponse,
  // An empty ACL permits everything. ClickHouse Keeper reports every open znode that way.
  finish: (reply: AclRead) => (reply.acl.length === 0 ? { ...reply, acl: [...OPEN_ACL] } : reply),
};

export const SET_ACL: CallShape<Stat> = {
  op: OpCode.setACL,
  bodyCodec: setAclRequest,
  replyCodec: statResponse,
  finish: theStat,
};

export const GET_CHILDREN: CallShape<ChildrenRead> = {
  op: OpCode.getChildren2,
  bodyCodec: watchedRequest,
  replyCodec: getChildren2Response,
  finish: (reply: ChildrenRead) => reply,
};

export const SYNC: CallShape<void> = {
  op: OpCode.sync,
  bodyCodec: pathRecord,
  replyCodec: pathRecord,
  finish: nothing,
};

export const GET_EPHEMERALS: CallShape<string[]> = {
  op: OpCode.getEphemerals,
  bodyCodec: getEphemeralsRequest,
  replyCodec: getEphemeralsResponse,
  finish: ({ ephemerals }: { ephemerals: string[] }) => ephemerals,
};

export const GET_ALL_CHILDREN_NUMBER: CallShape<number> = {
  op: OpCode.getAllChildrenNumber,
  bodyCodec: pathRecord,
  replyCodec: getAllChildrenNumberResponse,
  finish: (reply: { totalNumber: number }) => reply.totalNumber,
};

export const ADD_WATCH: CallShape<void> = {
  op: OpCode.addWatch,
  bodyCodec: addWatchRequest,
  replyCodec: null,
  finish: nothing,
};

export const REMOVE_WATCHES: CallShape<void> = {
  op: OpCode.removeWatches,
  bodyCodec: watcherTypeRequest,
  replyCodec: null,
  finish: nothing,
};

export const ADD_AUTH: CallShape<void> = {
  op: OpCode.auth,
  bodyCodec: authPacket,
  replyCodec: null,
  finish: nothing,
};

export const WHO_AM_I: CallShape<Identity[]> = {
  op: OpCode.whoAmI,
  bodyCodec: null,
  replyCodec: whoAmIResponse,
  finish: ({ clientInfo }: { clientInfo: { authScheme: string; user: string }[] }) =>
    clientInfo.map(({ authScheme, user }) => ({ scheme: authScheme, user })),
};

export const CLOSE_SESSION: CallShape<void> = {
  op: OpCode.closeSession,
  bodyCodec: null,
  replyCodec: null,
  finish: nothing,
};

/** Returns the body of a reconfig request. */
export function reconfigBody(change: Reconfiguration): unknown {
  return {
    joiningServers: change.joining ?? null,
    leavingServers: change.leaving ?? null,
    newMembers: change.members ?? null,
    curConfigId: change.fromConfig ?? -1,
  };
}
