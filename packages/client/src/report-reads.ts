import { OpCode } from '@vivarium/jute';
import type { Call } from './call.ts';
import type { WireOp } from './multi.ts';

const READS: ReadonlySet<number> = new Set([
  OpCode.getData,
  OpCode.exists,
  OpCode.getChildren,
  OpCode.getChildren2,
]);

/** Calls `onRead` with each path that a request reads. */
export function reportReads({ shape: { op }, body }: Call, onRead: (path: string) => void): void {
  if (READS.has(op)) onRead((body as Pick<WireOp, 'path'>).path);
  else if (op === OpCode.multiRead) for (const { path } of body as readonly WireOp[]) onRead(path);
}
