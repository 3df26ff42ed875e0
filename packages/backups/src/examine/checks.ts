import { count } from '@vivarium/base';
import type { FileCheck } from '@vivarium/contract';
import type { ProblemKind } from '@vivarium/host';
import type { FileTexts } from './en.ts';
import type { Examination, MemberData } from './examine.ts';
import { localize } from './localize.ts';
import { isEnsembleMember } from './standing.ts';

type Texts = FileTexts['checks'];
/** Whether the check has passed, null if it could not run; and the text of its cell. */
type Outcome = readonly [boolean | null, string];

const INCOMPLETE = /^log-(header|magic|torn|hole|length|short|malformed|path)$/;

const countOf = ({ start }: MemberData, ...kinds: ProblemKind[]): number =>
  start.problems.filter(({ kind }) => kinds.includes(kind)).length;

const CHECKS = {
  snapshots({ scan: { snapshots, isLoneLog } }, t) {
    const good = snapshots.filter(({ flaw }) => flaw === null).length;
    if (snapshots.length === 0) return [isLoneLog ? null : false, t.noFiles];
    return [good === snapshots.length, t.of(good, snapshots.length)];
  },
  logs({ scan: { logs }, start }, t) {
    const bad = start.problems.filter(
      ({ kind, effect }) => INCOMPLETE.test(kind) || (kind === 'log-empty' && effect === 'stops'),
    );
    const { size } = new Set(bad.map(({ file }) => file));
    return logs.length === 0 ? [null, t.noFiles] : [size === 0, t.of(logs.length - size, logs.length)];
  },
  checksums(copy, t) {
    const wrong = countOf(copy, 'log-checksum');
    return copy.scan.logs.length === 0
      ? [null, t.noFiles]
      : [wrong === 0, wrong === 0 ? t.match : t.wrong(wrong)];
  },
  gaps({ scan, start }, t) {
    const { length } = start.problems.filter(({ missing }) => missing !== undefined);
    return scan.logs.length === 0 ? [null, t.noFiles] : [length === 0, length === 0 ? t.none : count(length)];
  },
  sizes(copy, t) {
    return countOf(copy, 'log-oversized', 'snapshot-oversized') === 0 ? [true, t.yes] : [false, t.no];
  },
  epochs(copy, t) {
    if (!isEnsembleMember(copy)) return [null, t.noFiles];
    if (countOf(copy, 'epoch-text', 'epoch-behind', 'accepted-behind') > 0) return [false, t.no];
    const { currentEpoch } = copy.scan.texts;
    return [true, currentEpoch === undefined ? t.yes : t.epoch(currentEpoch.line)];
  },
  digest({ tree }, t) {
    if (tree === null) return [null, t.noTree];
    return [tree.fitsDigest, tree.fitsDigest === null ? t.noDigest : tree.fitsDigest ? t.yes : t.no];
  },
} satisfies Record<string, (copy: MemberData, t: Texts) => Outcome>;

export function checksOf({ copies, reference }: Examination): FileCheck[] {
  const cellsOf = (check: (copy: MemberData, t: Texts) => Outcome): FileCheck['cells'] =>
    copies.map((copy) => {
      const { en, zh } = localize((t) => check(copy, t.checks));
      const state = en[0] === null ? 'unchecked' : en[0] ? 'passed' : 'failed';
      return { state, text: { en: en[1], zh: zh[1] } };
    });
  const checks = (Object.keys(CHECKS) as (keyof typeof CHECKS)[]).map(
    (id): FileCheck => ({ id, title: localize((t) => t.checks[id]), cells: cellsOf(CHECKS[id]) }),
  );
  if (copies.length < 2 || reference === null) return checks;
  const same = (copy: MemberData, t: Texts): Outcome => {
    const { tree, comparison } = copy;
    if (tree === null) return [null, t.noTree];
    if (copy === reference) return [true, t.yes];
    if (comparison === null) return [null, t.noOverlap];
    return [comparison.isSame, (comparison.isSame ? t.sameAt : t.differsAt)(comparison.zxid)];
  };
  return [
    ...checks,
    { id: 'same', title: localize((t) => t.checks.same(reference.name)), cells: cellsOf(same) },
  ];
}
