import type { NodeVersion, OtherWrites, OwnChange, OwnHistory } from '@vivarium/contract';

/** How far the leader's clock may be from Vivarium's, where only the time can tell two znodes of one path apart, ms. */
const SKEW_MS = 60_000;

/** A change that Vivarium made (`own`), that the tap recorded (`tapped`), or both. */
export interface VersionRow extends Pick<OwnChange, 'change' | 'version' | 'atMs'> {
  readonly key: string;
  readonly own?: OwnChange | undefined;
  readonly tapped?: NodeVersion;
}

export type HistoryRow = VersionRow | { readonly key: string; readonly others: OtherWrites };

/** Joins both sources of a znode's history, newest first. Other clients' writes get a note unless the tap lists them. */
export function historyRows(versions: readonly NodeVersion[], history: OwnHistory | undefined): HistoryRow[] {
  const rows: HistoryRow[] = [];
  let listed = 0;
  const note = (key: string, others: OtherWrites | null | undefined): void => {
    if (others && listed < others.data + others.acl + Number(others.znode !== null))
      rows.push({ key, others });
    listed = 0;
  };
  for (const row of joined(versions, history?.changes ?? [])) {
    if (row.own === undefined) listed += 1;
    else note(`before ${row.key}`, row.own.othersBefore);
    rows.push(row);
  }
  note('since', history?.othersSince);
  return rows.reverse();
}

function joined(versions: readonly NodeVersion[], changes: readonly OwnChange[]): VersionRow[] {
  const left = [...changes];
  const rows: VersionRow[] = [];
  let czxid: string | undefined;
  const pairs = versions.map((tapped) => {
    const { change, version, txn } = tapped;
    if (change === 'created') czxid = txn.zxid;
    const isSame = (own: OwnChange): boolean =>
      own.change === change &&
      own.version === version &&
      (czxid === undefined || own.czxid === null
        ? Math.abs(own.atMs - txn.atMs) < SKEW_MS && BigInt(own.czxid ?? 0) <= BigInt(txn.zxid)
        : own.czxid === czxid);
    const index = left.findLastIndex(isSame);
    return { tapped, own: index < 0 ? undefined : left.splice(index, 1)[0] };
  });
  for (const { tapped, own } of pairs) {
    const { change, version, txn } = tapped;
    const earlier = left.filter(({ atMs }) => atMs < (own?.atMs ?? txn.atMs)).length;
    rows.push(...left.splice(0, earlier).map(rowOf));
    const row = own === undefined ? { key: `${txn.zxid} ${change} ${version}`, change, version } : rowOf(own);
    rows.push({ ...row, atMs: txn.atMs, tapped });
  }
  return [...rows, ...left.map(rowOf)];
}

function rowOf(own: OwnChange): VersionRow {
  const { id, change, version, atMs } = own;
  return { key: `${id} ${change} ${atMs}`, change, version, atMs, own };
}
