import { buffer, i32, i64, i64Big, nullableVector, record, string, type TypeOf } from './codec.ts';
import { sessionId, zxid } from './ids.ts';

// Records of the quorum port and the election port.

export const authInfo = record('Id', { scheme: string, id: string });
export const quorumPacket = record('QuorumPacket', {
  type: i32,
  zxid,
  data: buffer,
  authinfo: nullableVector(authInfo),
});
export type QuorumPacket = TypeOf<typeof quorumPacket>;

/** Packet types. Source: Apache's Leader, except where noted. */
export const PacketType = {
  request: 1,
  proposal: 2,
  ack: 3,
  commit: 4,
  ping: 5,
  revalidate: 6,
  sync: 7,
  inform: 8,
  commitAndActivate: 9,
  newLeader: 10,
  followerInfo: 11,
  upToDate: 12,
  diff: 13,
  trunc: 14,
  snap: 15,
  observerInfo: 16,
  leaderInfo: 17,
  ackEpoch: 18,
  informAndActivate: 19,
  /** Vivarium extension: announces a leader hand-over. The packet's data is the server id of the successor. */
  handOver: 1001,
} as const;

export const learnerInfo = record('LearnerInfo', { sid: i64, protocolVersion: i32, configVersion: i64 });
/** Head of a request that a learner forwards; the client's request body follows. */
export const forwardedRequest = record('ForwardedRequest', { sessionId, cxid: i32, type: i32 });
/**
 * A session that was active since the learner's last ping. A ping's data is a sequence of these records, with no count
 * before them.
 */
export const touchedSession = record('TouchedSession', { sessionId, timeoutMs: i32 });

/** First value of each packet of a SASL login between members. */
export const QUORUM_AUTH_MAGIC = 0x5f2435013501edccn;
/** Status codes of a SASL login between members. Source: Apache's QuorumAuth. */
export const QuorumAuthStatus = { inProgress: 0, success: 1, error: -1 } as const;
export const quorumAuthPacket = record('QuorumAuthPacket', { magic: i64Big, status: i32, token: buffer });

/**
 * A vote on the election port, format version 2. The record is followed by an i32 length and the configuration text.
 */
export const notification = record('Notification', {
  state: i32,
  leader: i64,
  zxid: i64,
  electionEpoch: i64,
  peerEpoch: i64,
  version: i32,
});
export type Notification = TypeOf<typeof notification>;
