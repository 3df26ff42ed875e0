import type { ZxidPoint } from '@vivarium/contract';
import type { FolderScan, Run, TxnMark } from '@vivarium/host';
import { epochOf, type Zxid } from '@vivarium/jute';
import { hex } from './finding-texts.ts';

const MARKS_MAX = 200;

export function runsOf({ parts }: FolderScan['logs'][number]): Run[] {
  return parts.filter((part) => part.kind === 'run');
}

/** Places the zxids of several members on one line. Each epoch takes as much of it as its files span. */
export class ZxidAxis {
  readonly #marks: readonly TxnMark[];
  readonly #times: ReadonlyMap<number, number>;
  /** By epoch: the zxid that would be at position 0 if the epoch reached that far back. */
  readonly #origins = new Map<number, number>();

  constructor(scans: readonly FolderScan[]) {
    const logs = scans.flatMap((scan) => scan.logs);
    const marks = logs.flatMap((log) => [
      ...log.marks,
      ...runsOf(log).flatMap(({ first, last }) => [first, last]),
    ]);
    this.#times = new Map(marks.map(({ zxid, timeMs }) => [zxid, timeMs]));
    this.#marks = [...new Map(marks.map((mark) => [mark.zxid, mark])).values()].sort(
      (a, b) => a.zxid - b.zxid,
    );
    const named = [...logs, ...scans.flatMap((scan) => scan.snapshots)].map(({ zxid }) => zxid);
    let next = 0;
    for (const zxid of [...this.#times.keys(), ...named].sort((a, b) => a - b)) {
      const epoch = epochOf(zxid as Zxid);
      if (!this.#origins.has(epoch)) this.#origins.set(epoch, zxid - next);
      next = this.point(zxid).position + 1;
    }
  }

  /** `zxid` must be of an epoch that some file has. */
  point(zxid: number): ZxidPoint {
    const position = zxid - (this.#origins.get(epochOf(zxid as Zxid)) ?? zxid);
    return { zxid: hex(zxid), atMs: this.#times.get(zxid) ?? null, position };
  }

  get marks(): ZxidPoint[] {
    const points = this.#marks.map(({ zxid }) => this.point(zxid));
    const step = (points.at(-1)?.position ?? 0) / MARKS_MAX;
    const slot = (point: ZxidPoint | undefined): number => Math.floor((point?.position ?? -1) / (step || 1));
    return points.filter((point, at) => slot(point) !== slot(points[at - 1]));
  }
}
