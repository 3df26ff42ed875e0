import {
  checksOf,
  copyView,
  type Examination,
  type FolderFinding,
  findingsOf,
  fitCopies,
  localize,
  type MemberData,
  newestOf,
  REFUSAL_RULE,
  type RepairCommand,
  ZxidAxis,
} from '@vivarium/backups';
import type { FilesVerdict } from '@vivarium/contract';
import { adviceOf } from './advice.ts';

export function verdictOf(examined: Examination, commandOf: RepairCommand): FilesVerdict {
  const { copies } = examined;
  const findings = findingsOf(examined);
  const newest = newestOf(copies, fitCopies(examined));
  const axis = new ZxidAxis(copies.map(({ scan }) => scan));
  const compared = copies.flatMap(({ comparison }) => comparison ?? []);
  const level = findings[0]?.level ?? 'advice';
  return {
    state: level === 'advice' ? 'healthy' : level,
    headline: headlineOf(copies, findings, newest),
    copies: copies.map((copy) => copyView(copy, newest, copies.length === 1, axis)),
    newest: newest?.name ?? null,
    agree: compared.length === 0 ? null : compared.every(({ isSame }) => isSame),
    marks: axis.marks,
    findings: findings.map(({ lead, rest, effect: _, ...finding }) => ({
      ...finding,
      text: localize((t, language) => t.sentence(lead[language], rest[language])),
    })),
    checks: checksOf(examined),
    coverage: localize((t) => t.coverage),
    advice: adviceOf(examined, commandOf),
  };
}

function headlineOf(
  copies: readonly MemberData[],
  [worst]: readonly FolderFinding[],
  newest: MemberData | null,
): FilesVerdict['headline'] {
  const broken = copies.filter(({ start }) => !start.starts).map(({ name }) => name);
  if (worst !== undefined && worst.level !== 'advice') {
    const isOneOfMany = broken.length > 1;
    const refused = copies.filter(({ refusal }) => refusal !== null).map(({ name }) => name);
    const addsRefusal = refused.length > 0 && worst.rule !== REFUSAL_RULE;
    return {
      lead: isOneOfMany ? localize((t) => t.headline.broken(broken)) : worst.lead,
      rest: localize((t, language) => {
        const cause = worst.rest[language];
        const rest = (isOneOfMany ? t.headline.at(worst.copy, cause) : cause) + t.stop;
        return addsRefusal ? t.sentence(rest, t.refusal.also(refused)) : rest;
      }),
    };
  }
  const log = copies.find(({ scan }) => scan.isLoneLog);
  if (log !== undefined)
    return { lead: localize((t) => t.headline.log(log.name)), rest: localize((t) => t.headline.logRest) };
  const { name, start } = newest ?? (copies[0] as MemberData);
  if (copies.length === 1)
    return {
      lead: localize((t) => t.headline.one(name)),
      rest: localize((t) => t.headline.last(start.lastZxid)),
    };
  const areEqual = copies.every((copy) => copy.start.lastZxid === start.lastZxid);
  return {
    lead: localize((t) => t.headline.all(copies.length)),
    rest: localize((t) => (areEqual ? t.headline.equal(start.lastZxid) : t.headline.newest(name))),
  };
}
