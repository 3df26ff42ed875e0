import { Samples, type TimedSample } from '@vivarium/base';
import type { MemberView } from '@vivarium/contract';
import { isWithin } from '@vivarium/jute';
import { isRead } from '../../tree/index/index-result.ts';
import type { CollectionRound, Collector, FactReader } from '../engine/collector.ts';
import { indexDemandFor } from './indexed.ts';
import { mntr } from './mntr.ts';
import { isServing } from './status.ts';
import { type TreeWalk, treeWalk } from './tree-walk.ts';

/** Without `cons`, so many failures a second for each connection may be those of clients that wait between attempts. */
export const ORDINARY_PER_CONNECTION = 2;
const WINDOW_MS = 8_000;
const WALK_AGAIN_MS = 300_000;

export interface EmptyTxns {
  readonly perSecond: number;
  /** Whether the whole tree is known to be readable. Writes to other znodes send no event. */
  readonly isWhole: boolean;
}

type Counts = TimedSample<{ readonly zxid: bigint; readonly changes: number }>;

/**
 * A storm of transactions for which the recursive watch reports no change; null if none is seen. It stands in for `mntr`.
 * Below a chroot, or beside unreadable znodes, such transactions are ordinary writes.
 */
export const emptyTxns: Collector<EmptyTxns | null> = {
  name: 'zxid against the tree',
  cost: 'reads',
  open(deps, follow) {
    const { hub, audit, source } = deps;
    const metrics = follow(mntr);
    const samples = new Samples<Counts['value']>({ windowMs: WINDOW_MS });
    // At rest, the walk of the other rules can be half an hour older than the storm.
    let walker: FactReader<TreeWalk> | undefined;
    let walked: { readonly atMs: number; readonly visibility: TreeVisibility } | null = null;
    let changes = 0;
    const stopEvents = hub.followEach((change) => {
      if (change.kind === 'reread') samples.forget();
      else if (change.kind === 'znode' && change.change !== 'stat') changes += 1;
    });
    const stopAudit = audit.listen((action) => {
      if (action.kind === 'write' && action.op === 'setACL') changes += 1;
    });
    return {
      everyMs: 0,
      close() {
        stopEvents();
        stopAudit();
      },
      async read(round) {
        const { members, client, watchKind } = source.status.viewModel.view();
        const serving = members.filter(isServing);
        const zxid = newestZxid(serving);
        const isWatched =
          watchKind === 'recursive watch' && client.state === 'connected' && !client.isReadOnly;
        const applies = metrics().value === undefined && source.writer.clients.chroot === '';
        if (!applies || !isWatched || zxid === undefined) {
          samples.forget();
          return { value: null };
        }
        const perSecond = steadyRate(samples.add({ atMs: round.nowMs, value: { zxid, changes } }));
        // Members that are not polled probably have as many clients as the others.
        const each = serving.reduce((sum, { connections }) => sum + (connections ?? 0), 0) / serving.length;
        if (perSecond <= ORDINARY_PER_CONNECTION * each * members.length) return { value: null };
        if (walked === null || round.nowMs - walked.atMs > WALK_AGAIN_MS) {
          // Only its ACL shows whether the changes of a znode are reported.
          walker ??= treeWalk.open({ ...deps, needsAcls: () => true }, follow);
          const visibility = indexDemandFor(round, deps.index) && (await visibilityOf(walker, round));
          walked = visibility && { atMs: round.nowMs, visibility };
        }
        if (walked === null || walked.visibility === 'refused') return { value: null };
        return { value: { perSecond, isWhole: walked.visibility === 'whole' } };
      },
    };
  },
};

type TreeVisibility = 'whole' | 'sampled' | 'refused';

/** Returns how much of the tree may be read; null if that is not known. */
async function visibilityOf(
  walker: FactReader<TreeWalk>,
  { nowMs }: CollectionRound,
): Promise<TreeVisibility | null> {
  const treeWalk = await walker.read({ nowMs, pace: 'watched' });
  if (!('is' in treeWalk) || !isRead(treeWalk)) return null;
  const walk = treeWalk.value.value;
  if (walk === undefined || walk.refused.some((path) => !isWithin(path, '/zookeeper'))) return 'refused';
  return walk.isWhole && walk.nodes.every(({ acl }) => acl !== null) ? 'whole' : 'sampled';
}

function newestZxid(members: readonly MemberView[]): bigint | undefined {
  return members.flatMap(({ zxid }) => (zxid === null ? [] : BigInt(zxid))).sort((a, b) => Number(b - a))[0];
}

/** Returns the lower rate of the window's halves, because the events of a burst can arrive before or after its zxid. */
function steadyRate(all: readonly Counts[]): number {
  const [first, middle, last] = [all[0], all[all.length >> 1], all.at(-1)];
  if (!first || !middle || !last || last.atMs - first.atMs < WINDOW_MS) return 0;
  return Math.min(rateBetween(first, middle), rateBetween(middle, last));
}

/** Returns the transactions a second without a change if they are the majority, and otherwise 0. */
function rateBetween(from: Counts, to: Counts): number {
  if (from.value.zxid >> 32n !== to.value.zxid >> 32n) return 0;
  const txns = Number(to.value.zxid - from.value.zxid);
  const empty = txns - (to.value.changes - from.value.changes);
  return empty > txns / 2 ? (1_000 * empty) / (to.atMs - from.atMs) : 0;
}
