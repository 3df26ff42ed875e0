import type { MissingData } from '../engine/collector.ts';
import type { MemberAnswer } from './member-history.ts';
import { type Metrics, metric } from './mntr.ts';
import { heapBytes, isOurs } from './releases.ts';
import { notReported } from './status.ts';

/** Estimated heap for a znode without its path and data: its objects, and its entries in two hash tables. */
const NODE_BYTES = 300;

type Answers = readonly MemberAnswer<Metrics>[];

interface MemberHeap {
  readonly member: MemberAnswer<Metrics>['member'];
  readonly environment: Metrics;
  /** Its answer to `mntr`. */
  readonly answer: MemberAnswer<Metrics>;
  /** The limit of its heap, bytes. */
  readonly heap: number;
  readonly znodes: number;
  /** The size of all paths and values, bytes. */
  readonly data: number;
  readonly treeBytes: number;
}

interface Heaps {
  readonly heaps: readonly MemberHeap[];
  readonly gaps: readonly MissingData[];
  readonly isUnused: boolean;
}

/** Returns the heap limit of each member that runs on Java, and an estimate of what its tree takes. */
export function heapsOf(envi: Answers, mntr: Answers): Heaps {
  const java = envi.filter(({ value }) => !isOurs(value.get('zookeeper.version')));
  const heaps = java.flatMap(({ member, value: environment }) => {
    const answer = mntr.find((each) => each.member.id === member.id);
    const heap = heapBytes(environment);
    if (heap === null || answer === undefined) return [];
    const znodes = metric(answer.value, 'znode_count') ?? 0;
    const data = metric(answer.value, 'approximate_data_size') ?? 0;
    return { member, environment, answer, heap, znodes, data, treeBytes: data + NODE_BYTES * znodes };
  });
  const unknown = java.flatMap(({ member, value }) => (heapBytes(value) === null ? member : []));
  return { heaps, gaps: notReported('os.memory.max', unknown), isUnused: java.length === 0 };
}
