import { LatencyCounter } from './latency-counter.ts';
import type { NamespaceView } from './view.ts';

/** Further top-level znodes are not counted, so that memory and the answer to `mntr` stay small. */
const NAMESPACES_MAX = 500;
const NAME_BYTES_MAX = 255;
const BUCKETS = 1024;
const SLASH = 0x2f;
/** Apache adds the size of a Stat to each read. */
const STAT_BYTES = 68;

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

interface Namespace {
  readonly name: string;
  readonly bytes: Uint8Array;
  readonly bucket: number;
  readonly reads: LatencyCounter;
  readonly writes: LatencyCounter;
  overQuota: number;
}

/**
 * Counts reads and writes, and their bytes, by top-level znode. Names are compared as bytes, so that a request allocates
 * nothing. Source: Apache's DataTree.updateReadStat and updateWriteStat.
 */
export class NamespaceCounters {
  private readonly buckets: (Namespace[] | undefined)[] = new Array(BUCKETS).fill(undefined);
  private readonly all = new Set<Namespace>();
  /** Has room for one more character than a name may have, so that a longer name is noticed. */
  private readonly scratch = new Uint8Array(NAME_BYTES_MAX + 4);
  private readonly hasHistograms: boolean;

  constructor(hasHistograms = false) {
    this.hasHistograms = hasHistograms;
  }

  /** Counts a successful read of the path in `bytes[start, end)`. */
  read(bytes: Uint8Array, start: number, end: number, dataBytes: number): void {
    this.find(bytes, start + 1, end)?.reads.add(end - start + dataBytes + STAT_BYTES);
  }

  written(path: string, dataBytes: number): void {
    this.of(path)?.writes.add(path.length + dataBytes);
  }

  overQuota(path: string): void {
    const namespace = this.of(path);
    if (namespace !== undefined) namespace.overQuota++;
  }

  deleted(path: string): void {
    const namespace = this.of(path);
    if (namespace === undefined) return;
    namespace.writes.add(path.length);
    // Short-lived top-level znodes, such as locks, must not use up the room for lasting ones.
    if (this.all.size <= NAMESPACES_MAX / 2 || path.length !== namespace.name.length + 1) return;
    this.all.delete(namespace);
    this.buckets[namespace.bucket] = this.buckets[namespace.bucket]?.filter((each) => each !== namespace);
  }

  view(): NamespaceView[] {
    return [...this.all].map(({ name, reads, writes, overQuota }) => ({
      name,
      readBytes: reads.summary(),
      writtenBytes: writes.summary(),
      ...(overQuota > 0 && { overQuota }),
    }));
  }

  private of(path: string): Namespace | undefined {
    const { scratch } = this;
    let length = 0;
    for (; length + 1 < path.length && length < scratch.length; length++) {
      const unit = path.charCodeAt(length + 1);
      if (unit === SLASH) break;
      if (unit > 0x7f) return this.find(scratch, 1, encoder.encodeInto(path, scratch).written);
      scratch[length] = unit;
    }
    return this.find(scratch, 0, length);
  }

  /** Returns the counters of the name that begins at `start` and ends at the next slash, or at `limit`. */
  private find(bytes: Uint8Array, start: number, limit: number): Namespace | undefined {
    let hash = 0;
    let end = start;
    for (; end < limit && bytes[end] !== SLASH; end++)
      hash = (Math.imul(hash, 31) + (bytes[end] as number)) | 0;
    const length = end - start;
    if (length === 0 || length >= NAME_BYTES_MAX) return undefined;
    const bucket = hash & (BUCKETS - 1);
    const known = this.buckets[bucket];
    for (let at = 0; known !== undefined && at < known.length; at++) {
      const each = known[at] as Namespace;
      if (each.bytes.length === length && startsAt(bytes, start, each.bytes)) return each;
    }
    if (this.all.size >= NAMESPACES_MAX) return undefined;
    const own = Uint8Array.from(bytes.subarray(start, end));
    const [reads, writes] = [new LatencyCounter(this.hasHistograms), new LatencyCounter(this.hasHistograms)];
    const added = { name: decoder.decode(own), bytes: own, bucket, reads, writes, overQuota: 0 };
    this.buckets[bucket] = [...(known ?? []), added];
    this.all.add(added);
    return added;
  }
}

function startsAt(bytes: Uint8Array, start: number, name: Uint8Array): boolean {
  for (let at = 0; at < name.length; at++) if (bytes[start + at] !== name[at]) return false;
  return true;
}
