import { hex64 } from '@vivarium/jute';
import { INDEXED_OPS, RowFlag, type TxnIndex, type TxnSegment } from '@vivarium/observe';
import type { ListedWrite, ListItem } from '../events/list-parts.ts';

const DELETE = INDEXED_OPS.indexOf('delete');
/** Flags of deletes that the index does not count as part of a recursive delete. */
const UNCOUNTED = RowFlag.ephemeral | RowFlag.unasked;
const ALWAYS = { fromMs: Number.NEGATIVE_INFINITY, toMs: Number.POSITIVE_INFINITY };

/**
 * Sets `first` on each recursive delete. Its `note` descendants are the deletes that its session made last before it.
 * If the index no longer has them all, `first` is the oldest that it has.
 */
export async function withFirstDeletes(
  index: Pick<TxnIndex, 'scan'>,
  entries: readonly ListItem[],
): Promise<ListItem[]> {
  let segment: { readonly rows: TxnSegment; readonly base: number } | null = null;
  // Neighbouring entries are mostly in the same segment, so keep the last one instead of reading its file again.
  const segmentAt = async (position: number): Promise<typeof segment> => {
    if (segment !== null && position >= segment.base && position < segment.base + segment.rows.rows)
      return segment;
    segment = null;
    await index.scan({ ...ALWAYS, from: position, to: position }, (rows, base) => {
      segment = { rows, base };
      return false;
    });
    return segment;
  };
  const withFirst = async (write: ListedWrite): Promise<ListedWrite> => {
    let [listedWrite, left, position] = [write, write.note, write.position - 1];
    while (left > 0) {
      const { rows, base = 0 } = (await segmentAt(position)) ?? {};
      if (rows === undefined) break;
      const session = rows.sessionIds.indexOf(write.session);
      for (let row = position - base; row >= 0 && left > 0; row -= 1) {
        const isOwnDelete = rows.ops[row] === DELETE && rows.sessions[row] === session;
        if (!isOwnDelete || ((rows.flags[row] as number) & UNCOUNTED) !== 0) continue;
        left -= 1;
        listedWrite = {
          ...write,
          first: { zxid: hex64(rows.zxids[row] as number), atMs: rows.times[row] as number },
        };
      }
      position = base - 1;
    }
    return listedWrite;
  };
  const all: ListItem[] = [];
  for (const entry of entries)
    all.push(entry.kind === 'write' && entry.op === 'delete' ? await withFirst(entry) : entry);
  return all;
}
