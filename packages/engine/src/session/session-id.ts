import { counterOf, epochOf, type SessionId, type Zxid } from '@vivarium/jute';

/**
 * The ephemeralOwner value that marks container nodes (CONTAINER_EPHEMERAL_OWNER in Apache's EphemeralType). No session
 * may have this id.
 */
const CONTAINER_MARK = -(1n << 63n);

/**
 * Returns the first session id after a start: server id in the top byte, then 40 bits of time, then 16 bits
 * for counting. Apache uses the time since boot, we use the wall clock; the ids only have to be unique.
 * Source: Apache's SessionTrackerImpl.initializeNextSessionId.
 */
export function firstSessionId(sid: number, wallMs: number): SessionId {
  const time = (BigInt.asUintN(64, BigInt(Math.floor(wallMs)) << 24n) >> 8n) & ((1n << 56n) - 1n);
  const id = BigInt.asIntN(64, time | (BigInt(sid) << 56n));
  return (id === CONTAINER_MARK ? id + 1n : id) as SessionId;
}

export function nextSessionId(id: SessionId): SessionId {
  return BigInt.asIntN(64, id + 1n) as SessionId;
}

/**
 * The epoch is multiplied by this when a session id is derived from a zxid. This keeps the ids distinct when the zxid
 * counter restarts in a new epoch.
 */
const EPOCH_STRIDE = 1_000_003;
const LOW_BITS = 2 ** 32;

/**
 * Returns the next session id to use if the clock was set back across a restart. `id` was assigned before the restart.
 *
 * The result has the same server id as `id`. The timestamp inside the id is rounded up to the next multiple of 65,536
 * ms, and an offset derived from `lastZxid` is added. Every new session advances the zxid, so the offset differs after
 * each restart and ids do not repeat.
 */
export function idBehindLife(id: SessionId, lastZxid: Zxid): SessionId {
  const low = (epochOf(lastZxid) * EPOCH_STRIDE + counterOf(lastZxid)) % LOW_BITS;
  const time = BigInt.asUintN(56, (((id >> 32n) + 1n) << 32n) + BigInt(low));
  return BigInt.asIntN(64, ((id >> 56n) << 56n) | time) as SessionId;
}
