import type { Collector } from '../engine/collector.ts';
import type { MemberIdentity } from '../engine/subjects.ts';
import { dirs } from './commands.ts';
import { type Metrics, metric, mntr, summaryMetric } from './mntr.ts';
import { notReported } from './status.ts';

/** The sizes of a member's folders, and what it had written before they were measured. */
export interface StoredFiles {
  readonly member: MemberIdentity;
  readonly dataBytes: number;
  readonly logBytes: number;
  /** Whether the process is known to have written a transaction log. */
  readonly hasLogged: boolean;
  /** 0 if unknown. */
  readonly znodes: number;
  /** The size of all paths and values; 0 if unknown. */
  readonly treeBytes: number;
  /** Recent values of `logBytes`, oldest first. */
  readonly logSizes?: readonly number[];
}

/** Pairs each answer to `dirs` with the `mntr` before it. Sizes can be minutes old, so later writes prove nothing. */
export const storedFiles: Collector<readonly StoredFiles[]> = {
  name: 'stored files',
  cost: 'commands',
  open(_, follow) {
    const [sizes, metrics] = [follow(dirs), follow(mntr)];
    const earlier = new WeakMap<object, Metrics | undefined>();
    return {
      everyMs: 0,
      read() {
        const { value: answers, gaps = [] } = sizes();
        if (answers === undefined) return { gaps };
        const value = answers.flatMap((answer): StoredFiles[] => {
          const { dataBytes, logBytes } = answer.value;
          if (dataBytes === null || logBytes === null) return [];
          const { member } = answer;
          const own = metrics().value?.find((each) => each.member.address === member.address);
          if (!earlier.has(answer))
            earlier.set(answer, own?.history.findLast(({ atMs }) => atMs < answer.atMs)?.value);
          const before = earlier.get(answer) ?? new Map();
          // The counter begins again with each process.
          const hasLogged = syncsOf(before) > 0 && own !== undefined && syncsOf(own.value) >= syncsOf(before);
          const znodes = metric(before, 'znode_count') ?? 0;
          const treeBytes = metric(before, 'approximate_data_size') ?? 0;
          const logSizes = answer.history.flatMap((sample) => sample.value.logBytes ?? []);
          return [{ member, dataBytes, logBytes, hasLogged, znodes, treeBytes, logSizes }];
        });
        const unsized = answers.flatMap(({ member }) =>
          value.some((each) => each.member === member) ? [] : member,
        );
        return { value, gaps: [...gaps, ...notReported('datadir_size', unsized)] };
      },
    };
  },
};

function syncsOf(metrics: Metrics): number {
  return summaryMetric(metrics, 'fsynctime', 'count') ?? 0;
}
