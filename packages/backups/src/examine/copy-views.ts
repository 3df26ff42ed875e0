import type { CopyView, DataFileView } from '@vivarium/contract';
import type { Problem } from '@vivarium/host';
import type { MemberData } from './examine.ts';
import { countOf } from './finding-texts.ts';
import { worstFirst } from './findings.ts';
import { localize } from './localize.ts';
import { isLossy } from './standing.ts';
import { runsOf, type ZxidAxis } from './zxid-axis.ts';

export function copyView(
  copy: MemberData,
  newest: MemberData | null,
  isOnly: boolean,
  axis: ZxidAxis,
): CopyView {
  const { name, scan, start, tree } = copy;
  const state = !start.starts ? 'broken' : isLossy(copy) ? 'lossy' : 'intact';
  const label = scan.isLoneLog ? 'log' : state === 'intact' && copy === newest && !isOnly ? 'newest' : state;
  return {
    name,
    starts: start.starts && !scan.isLoneLog,
    state,
    label: localize((t) => t.labels[label]),
    last: tree === null ? null : axis.point(tree.lastZxid),
    behind:
      tree === null || newest?.tree == null ? null : behind(tree.lastZxid, newest, newest.tree.lastZxid),
    files: filesOf(copy, axis),
  };
}

/** Counts across a change of epoch only if the newest copy's logs have all the transactions. */
function behind(after: number, newest: MemberData, upTo: number): number | null {
  const inEpoch = countOf({ after, upTo });
  if (inEpoch !== null) return inEpoch;
  const runs = newest.scan.logs.flatMap(runsOf).filter(({ last }) => last.zxid <= upTo);
  if (!runs.some(({ first, last }) => first.zxid <= after + 1 && after <= last.zxid)) return null;
  return runs.reduce(
    (sum, { first, last }) => sum + Math.max(0, last.zxid - Math.max(after, first.zxid - 1)),
    0,
  );
}

function filesOf({ scan, start }: MemberData, axis: ZxidAxis): DataFileView[] {
  const worst = new Map<string, Problem>(
    worstFirst(start.problems)
      .reverse()
      .map((each) => [each.file, each]),
  );
  const view = (
    kind: DataFileView['kind'],
    file: (typeof scan)['snapshots' | 'logs'][number],
  ): DataFileView => {
    const runs = 'parts' in file ? runsOf(file) : [];
    const problem = worst.get(file.path);
    return {
      kind,
      name: file.name,
      bytes: file.bytes,
      from: axis.point(runs[0]?.first.zxid ?? file.zxid),
      to: axis.point(runs.at(-1)?.last.zxid ?? file.zxid),
      damage:
        problem === undefined
          ? null
          : { byte: problem.byte, label: localize((t) => t.problems[problem.kind][0]) },
    };
  };
  const files = [
    ...scan.snapshots.map((file) => view('snapshot', file)),
    ...scan.logs.map((file) => view('log', file)),
  ];
  return files.sort((a, b) => a.from.position - b.from.position);
}
