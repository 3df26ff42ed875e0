import type { DiskOrder, EnsembleMember, LogAppend, MemberInput } from '@vivarium/engine';
import { ZERO_ZXID, type Zxid } from '@vivarium/jute';
import type { MemberFactory } from '../../src/index.ts';
import { Around, insidesOf, sound } from './around.ts';

// Deliberate bugs in how a member uses its disk. The simulation must detect each of them.

type EpochName = 'accepted' | 'current';

/** Planted bug: the member treats log entries as durable as soon as it has requested the write. */
export const answersBeforeFlush: MemberFactory = (boot) => {
  let told = 0;
  return new Around(sound(boot), {
    after: (outbox, again, { at }) => {
      const last = outbox.diskOrders.findLast((each) => each.type === 'append');
      if (last === undefined || last.lastZxid <= told) return;
      told = last.lastZxid;
      again({ type: 'flushed', at, zxid: last.lastZxid });
    },
  });
};

/** Planted bug: the member treats an epoch, and all earlier writes, as stored as soon as it requests the write. */
function storesAtOnce(name: EpochName): MemberFactory {
  return (boot) =>
    new Around(sound(boot), {
      after: (outbox, again, { at }) => {
        for (const order of [...outbox.diskOrders]) {
          if (order.type === 'storeEpoch' && order.name === name) {
            again({ type: 'epochStored', at, ticket: order.ticket });
          }
        }
      },
    });
}

export const acksNewLeaderUnflushed = storesAtOnce('current');
export const promisesUnstored = storesAtOnce('accepted');

/**
 * Planted bug: the member writes the leader's epoch to disk before it writes the history received from the leader. The
 * member is notified only when both writes are done, so only a crash between them exposes the bug.
 */
export const storesEpochFirst: MemberFactory = (boot) => {
  const inner = sound(boot) as EnsembleMember;
  let held: LogAppend[] = [];
  let awaited: Zxid = ZERO_ZXID;
  let stored: MemberInput | null = null;
  return new Around(inner, {
    before: (input) => {
      if (input.type === 'epochStored' && awaited > 0 && stored === null) {
        stored = input;
        return [];
      }
      if (input.type !== 'flushed' || awaited === 0 || input.zxid < awaited) return [input];
      awaited = ZERO_ZXID;
      const late = stored === null ? [] : [{ ...stored, at: input.at }];
      stored = null;
      return [input, ...late];
    },
    after: (outbox) => {
      const orders: DiskOrder[] = [];
      const isSyncing = inner.quorumView().phase === 'synchronization';
      if (!isSyncing) orders.push(...held.splice(0));
      for (const order of outbox.diskOrders.splice(0)) {
        if (order.type === 'append' && isSyncing) held.push(order);
        else orders.push(order);
        if (order.type !== 'storeEpoch' || order.name !== 'current' || held.length === 0) continue;
        awaited = (held.at(-1) as LogAppend).lastZxid;
        orders.push(...held);
        held = [];
      }
      outbox.diskOrders.push(...orders);
    },
  });
};

/** Planted bug: on TRUNC, the member truncates its state in memory but not its log. */
export const ignoresTrunc: MemberFactory = (boot) => {
  const member = sound(boot);
  const { peer } = insidesOf(member);
  return new Around(member, {
    after: ({ diskOrders }) => {
      for (const [at, order] of diskOrders.entries()) {
        if (order.type !== 'truncate') continue;
        diskOrders[at] = { ...order, zxid: Number.MAX_SAFE_INTEGER as Zxid };
        if (peer.learner !== null) peer.learner.cutAt = Number.MAX_SAFE_INTEGER as Zxid;
      }
    },
  });
};

/** Planted bug: the member labels each snapshot with a zxid that is one higher than the last zxid in the snapshot. */
export const snapshotsSayTooMuch: MemberFactory = (boot) =>
  new Around(sound(boot), {
    after: ({ diskOrders }) => {
      for (const [at, order] of diskOrders.entries()) {
        if (order.type === 'snapshotChunk') diskOrders[at] = { ...order, zxid: (order.zxid + 1) as Zxid };
      }
    },
  });
