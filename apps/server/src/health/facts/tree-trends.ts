import type { OwningApplication } from '@vivarium/applications';
import { sequenceCounterOf, type Trend, Trends } from '@vivarium/base';
import { parentOf, type Stat } from '@vivarium/jute';
import { ApplicationOwners } from '../../features/applications/ownership/application-owners.ts';
import { failureOf, isRead } from '../../tree/index/index-result.ts';
import { ChangeTimes } from '../../tree/listing/change-times.ts';
import { orNull } from '../../tree/tree-reader.ts';
import type { Collector } from '../engine/collector.ts';
import { localizeCommon } from '../engine/localize.ts';
import { BACKGROUND_OFF, indexDemandFor } from './indexed.ts';
import { LISTED_MAX, type ScannedNode, type TreeWalk, treeWalk } from './tree-walk.ts';

/** Znodes that are reread between two walks: this many with the highest counters, and as many with the most children. */
const FOLLOWED_MAX = 50;
const COUNTER_MIN = 1_000_000;
const CHILDREN_MIN = 500;

export type StatCounterName = 'version' | 'aversion' | 'sequence';

export interface FollowedNode {
  readonly path: string;
  readonly stat: Stat;
  /** `value` is unsigned, so it is above 2^31 - 1 after an overflow. */
  readonly counters: readonly {
    readonly name: StatCounterName;
    readonly value: number;
    readonly trend: Trend | null;
  }[];
  /** Of the number of children, since it last fell. */
  readonly growth: Trend | null;
  /** The children that the last walk has read. */
  readonly sample: readonly ScannedNode[];
  /** The application that the znode and its children belong or may belong to. */
  readonly owner: OwningApplication | null;
}

export interface TreeTrends {
  readonly followed: readonly FollowedNode[];
  /** Number of znodes from which they were chosen. */
  readonly walked: number;
  /** When the samples were read, and the dates of their changes. */
  readonly walkedAtMs: number;
  readonly times: ChangeTimes;
  readonly atMs: number;
  /** `jute.maxbuffer` of embedded members; null for other members. */
  readonly limitBytes: number | null;
}

/** The current stats and rates of the walked znodes that have high counters or many children. */
export const treeTrends: Collector<TreeTrends> = {
  name: 'tree-trends',
  cost: 'reads',
  open({ source: { transactions }, index, applications }, follow) {
    const walked = follow(treeWalk);
    const trends = new Trends();
    let chosenIn: TreeWalk | undefined;
    let notable: readonly Pick<FollowedNode, 'path' | 'owner'>[] = [];
    // Read only after a walk, because finding an owner lists the znode's children and those of its ancestors.
    const chosen = index.view((tree) => {
      const owners = new ApplicationOwners(tree, LISTED_MAX, applications.declared);
      const paths = notableIn(walked().value?.nodes ?? []);
      return Promise.all(paths.map(async (path) => ({ path, owner: await owners.within(path) })));
    });
    const current = index.view((tree) =>
      Promise.all(
        notable.map(async (each) => ({
          ...each,
          stat: orNull(await tree.stat(each.path)),
        })),
      ),
    );
    return {
      everyMs: { rest: 300_000, watched: 15_000, hurried: 4_000 },
      async read(round) {
        const atMs = round.nowMs;
        const { value: walk, gaps = [] } = walked();
        if (walk === undefined) return { gaps };
        const demand = indexDemandFor(round, index);
        if (demand === null) return BACKGROUND_OFF;
        if (chosenIn !== walk) {
          chosen.invalidate();
          const choice = await chosen.read(demand);
          if (!isRead(choice)) throw failureOf(choice);
          notable = choice.value;
          current.invalidate();
        }
        const result = await current.read(demand);
        if (!isRead(result)) throw failureOf(result);
        const stats = result.value;
        chosenIn = walk;
        const samples = new Map(stats.map(({ path }) => [path, [] as ScannedNode[]]));
        for (const node of walk.nodes) if (node.path !== '/') samples.get(parentOf(node.path))?.push(node);
        trends.nextRound();
        const followed = stats.flatMap(({ path, stat, owner }): FollowedNode[] => {
          if (stat === null) return [];
          const note = (name: string, value: number): Trend | null =>
            trends.note(`${name}${path}`, value, atMs);
          const counters = countersOf(stat).map((each) => ({ ...each, trend: note(each.name, each.value) }));
          const growth = note('children', stat.numChildren);
          return [{ path, stat, counters, growth, sample: samples.get(path) ?? [], owner }];
        });
        const reading = {
          gaps,
          value: {
            followed,
            walked: walk.nodes.length,
            walkedAtMs: walk.atMs,
            times: timesOf(walk),
            atMs,
            limitBytes: transactions.maxBufferBytes,
          },
          coverage: localizeCommon((t) => t.followed(followed.length, 2 * FOLLOWED_MAX)),
        };
        return { ...result, value: reading };
      },
    };
  },
};

function notableIn(nodes: readonly ScannedNode[]): string[] {
  const highest = (stat: Stat): number => Math.max(...countersOf(stat).map(({ value }) => value));
  const widest = top(nodes, ({ numChildren }) => numChildren, CHILDREN_MIN);
  return [...new Set([...top(nodes, highest, COUNTER_MIN), ...widest])];
}

function timesOf({ nodes }: TreeWalk): ChangeTimes {
  const times = new ChangeTimes();
  for (const { stat } of nodes) times.see(stat);
  return times;
}

function countersOf(stat: Stat): { name: StatCounterName; value: number }[] {
  return [
    { name: 'version', value: stat.version >>> 0 },
    { name: 'aversion', value: stat.aversion >>> 0 },
    { name: 'sequence', value: sequenceCounterOf(stat) },
  ];
}

/** Leaves out the built-in znodes: /zookeeper/config has versions of -1. */
function top(nodes: readonly ScannedNode[], size: (stat: Stat) => number, least: number): string[] {
  return nodes
    .filter(({ path, stat }) => size(stat) >= least && !/^\/zookeeper(\/|$)/.test(path))
    .sort((a, b) => size(b.stat) - size(a.stat))
    .slice(0, FOLLOWED_MAX)
    .map(({ path }) => path);
}
