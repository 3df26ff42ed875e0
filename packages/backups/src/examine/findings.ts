import { basename, sep } from 'node:path';
import { plain } from '@vivarium/base';
import type { FileFinding, FindingLevel, LocalText } from '@vivarium/contract';
import { type Effect, type Problem, type ProblemKind, setAsideIn } from '@vivarium/host';
import type { FileTexts } from './en.ts';
import { type Examination, type MemberData, shownPath } from './examine.ts';
import { hex } from './finding-texts.ts';
import { localize } from './localize.ts';
import { forkOf, isLossy, lackedOf, stopsOf } from './standing.ts';

/** A finding with its text in the two parts of a headline. */
export interface FolderFinding extends Omit<FileFinding, 'text'> {
  readonly lead: LocalText;
  readonly rest: LocalText;
  readonly effect: Effect;
}

type Row = FileFinding['evidence'][number];

export const REFUSAL_RULE = 'vivarium-refuses';

/** A file with damage all over would yield thousands. */
const PROBLEMS_MAX = 20;
/** Worst first. */
const LEVELS: Record<Effect, FindingLevel> = {
  stops: 'now',
  loses: 'now',
  risks: 'soon',
  drops: 'soon',
  skips: 'soon',
  none: 'advice',
};
const EFFECTS = Object.keys(LEVELS);
/** Problems that `vivarium doctor` knows from server logs have the names of its rules. */
const RULES: Partial<Record<ProblemKind, string>> = {
  'log-oversized': 'oversized-transaction',
  'epoch-text': 'epoch-files',
  'epoch-behind': 'epoch-files',
  'accepted-behind': 'epoch-files',
};
/** ZooKeeper 3.4 neither checks that zxids are consecutive nor insists on a snapshot. */
const PASSED_BY_3_4: readonly ProblemKind[] = [
  'gap',
  'log-torn',
  'log-hole',
  'no-snapshot',
  'snapshot-unfinished',
];
const OUT_OF_ORDER = 'Committed proposal cached out of order';
/** The start of the message with which Apache exits. */
const MESSAGES: Partial<Record<ProblemKind, string>> = {
  'log-empty': 'java.io.EOFException',
  'log-header': 'java.io.EOFException',
  'log-magic': 'has invalid magic number',
  'log-checksum': 'CRC check failed',
  'log-length': 'Unreasonable length',
  'log-oversized': 'Unreasonable length',
  'log-torn': OUT_OF_ORDER,
  'log-hole': OUT_OF_ORDER,
  'log-short': OUT_OF_ORDER,
  gap: OUT_OF_ORDER,
  'no-snapshot': 'No snapshot found, but there are log entries',
  misplaced: 'Check if dataLogDir and dataDir configuration is correct',
  myid: 'is not a number',
  'epoch-behind': 'is older than the last zxid',
  'accepted-behind': 'is less than the current epoch',
};

export function worstFirst<T extends { readonly effect: Effect }>(all: readonly T[]): T[] {
  return all.toSorted((a, b) => EFFECTS.indexOf(a.effect) - EFFECTS.indexOf(b.effect));
}

export function findingsOf(examined: Examination): FolderFinding[] {
  return worstFirst(
    examined.copies.flatMap((copy) => [
      ...worstFirst(copy.start.problems)
        .slice(0, PROBLEMS_MAX)
        .map((problem) => ofProblem(copy, problem, examined.limit)),
      ...ofTails(copy),
      ...ofTree(copy, examined),
      ...ofRefusal(copy),
    ]),
  );
}

function row(label: (t: FileTexts) => string, value: (t: FileTexts) => string, zxid?: number): Row {
  return { label: localize(label), value: localize(value), zxid: zxid === undefined ? null : hex(zxid) };
}

function fileRow(file: string): Row {
  return { label: localize((t) => t.rows.file), value: plain(file), zxid: null };
}

function ofProblem(copy: MemberData, problem: Problem, limit: number): FolderFinding {
  const { kind, effect, byte } = problem;
  const file = shownPath(copy.member, problem.file);
  const rule = RULES[kind] ?? kind;
  const isEmptied = effect === 'loses' && copy.scan.logs.length === 0 && copy.start.lastZxid === 0;
  const startsOn34 = effect === 'stops' && stopsOf(copy).every((stop) => PASSED_BY_3_4.includes(stop.kind));
  const outcome = startsOn34 ? 'stopsLater' : effect;
  return {
    rule,
    effect,
    level: LEVELS[effect],
    copy: copy.name,
    file,
    byte,
    lead: localize((t) => (copy.scan.isLoneLog ? t.headline.logLead : t.leads[outcome])(copy.name)),
    rest: localize((t) => t.problems[kind][1](basename(file), problem)),
    evidence: [fileRow(file), ...rowsOf(problem, limit)],
    consequence: localize((t) =>
      rule === 'epoch-files' ? t.standalone : isEmptied ? t.emptyTree : t.consequences[outcome],
    ),
  };
}

function rowsOf(problem: Problem, limit: number): Row[] {
  const { kind, effect, byte, length, written, found, txn, previous, missing } = problem;
  const rows: Row[] = [];
  const add = (label: keyof Labels, value: (t: FileTexts['rows']) => string, zxid?: number): unknown =>
    rows.push(
      row(
        (t) => t.rows[label],
        (t) => value(t.rows),
        zxid,
      ),
    );
  // A record is its entry with 13 bytes around it.
  const part = (t: FileTexts['rows']): string => (written && length ? t.written(written, length + 13) : '');
  if (found !== undefined) add('content', () => JSON.stringify(found).replace('\ufeff', '\\ufeff'));
  else if (byte !== null) add('place', (t) => t.byte(byte) + part(t));
  if (length !== undefined && length > limit) add('size', (t) => t.sizes(length, limit));
  if (txn !== undefined) add('record', (t) => t.txn(txn), txn.zxid);
  if (missing !== undefined) add('missing', (t) => t.range(missing));
  const message = kind === 'log-length' && length === -1 ? 'java.lang.NullPointerException' : MESSAGES[kind];
  if (effect === 'stops' && message !== undefined) add('why', () => message);
  if (previous) add('previous', (t) => t.txn(previous), previous.zxid);
  return rows;
}

type Labels = {
  [Key in keyof FileTexts['rows'] as FileTexts['rows'][Key] extends string ? Key : never]: string;
};

function ofRefusal(copy: MemberData): FolderFinding[] {
  const { name, member, refusal } = copy;
  if (refusal === null) return [];
  const file = shownPath(member, refusal.file);
  const message = refusal.message
    .replace(member.logFolder.path + sep, '')
    .replace(member.snapshotFolder.path + sep, '');
  // Most folders are meant for Apache's server, so this is urgent only if that loses data.
  const effect = isLossy(copy) ? 'loses' : 'risks';
  return [
    {
      rule: REFUSAL_RULE,
      effect,
      level: LEVELS[effect],
      copy: name,
      file,
      byte: refusal.byte,
      lead: localize((t) => t.refusal.lead(name)),
      rest: plain(message),
      evidence: [fileRow(file)],
      consequence: localize((t) => t.refusal.consequence),
    },
  ];
}

function ofTails(copy: MemberData): FolderFinding[] {
  const lacked = lackedOf(copy);
  return (copy.scan.tails ?? []).flatMap((tail) => {
    const { records } = setAsideIn(tail);
    if (records === 0) return [];
    const file = shownPath(copy.member, tail.path);
    const isLacked = lacked.includes(tail);
    const effect = isLacked ? 'risks' : 'none';
    return {
      rule: 'set-aside',
      effect,
      level: LEVELS[effect],
      copy: copy.name,
      file,
      byte: null,
      lead: localize((t) => (isLacked ? t.setAside.lead : t.setAside.leadPassed)(copy.name)),
      rest: localize((t) => t.setAside.rest(tail.name, records)),
      evidence: [fileRow(file)],
      consequence: localize((t) => (isLacked ? t.setAside.consequence : t.setAside.consequencePassed)),
    };
  });
}

function ofTree(copy: MemberData, { reference, limit }: Examination): FolderFinding[] {
  const { name, member, chain, tree, comparison } = copy;
  if (tree === null) return [];
  const file = shownPath(member, chain?.links.at(-1)?.log.path ?? chain?.snapshot?.path ?? '');
  const place = { copy: name, file, byte: null, evidence: [fileRow(file)] };
  const found = [...tree.heavy.values()].slice(0, PROBLEMS_MAX).map(
    (session): FolderFinding => ({
      ...place,
      rule: 'heavy-session',
      effect: 'loses',
      level: 'now',
      lead: localize((t) => t.heavy.lead(name)),
      rest: localize((t) => t.heavy.rest(session)),
      evidence: [
        fileRow(file),
        row(
          (t) => t.rows.size,
          (t) => t.rows.sizes(session.bytes, limit),
        ),
        row(
          (t) => t.heavy.example,
          () => session.path,
        ),
      ],
      consequence: localize((t) => t.heavy.consequence),
    }),
  );
  if (comparison?.isSame === false)
    found.push({
      ...place,
      rule: 'trees-differ',
      effect: 'loses',
      level: 'now',
      lead: localize((t) => t.differs.lead(name, reference?.name ?? '')),
      rest: localize((t) => t.differs.rest(comparison.zxid)),
      consequence: localize((t) => t.differs.consequence),
    });
  const fork = forkOf(copy, reference);
  if (fork !== null)
    found.push({
      ...place,
      rule: 'history-forked',
      effect: 'risks',
      level: 'soon',
      lead: localize((t) => t.forked.lead(name, reference?.name ?? '')),
      rest: localize((t) => t.forked.rest(name, fork)),
      consequence: localize((t) => t.forked.consequence),
    });
  if (tree.fitsDigest === false && copy.start.starts)
    found.push({
      ...place,
      rule: 'tree-digest',
      effect: 'risks',
      level: 'soon',
      lead: localize((t) => t.leads.risks(name)),
      rest: localize((t) => t.digest.rest(basename(file))),
      consequence: localize((t) => t.digest.consequence),
    });
  return found;
}
