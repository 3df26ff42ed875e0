import Type, { type Static } from 'typebox';
import { procedure } from '../health/fix-steps.ts';
import { findingLevel } from '../health/health.ts';
import { localText } from '../local-text.ts';
import { hex64, noExtraKeys, orNull, wallMs } from '../scalars.ts';

const count = Type.Integer({ minimum: 0 });
const copyName = Type.String({ minLength: 1, maxLength: 4_096 });

/** A zxid on the axis that all copies share. */
const zxidPoint = Type.Object(
  {
    zxid: hex64,
    /** Time of the transaction by the leader's clock; null if no log contains it. */
    atMs: orNull(wallMs),
    /** Distance from the start of the axis, in transactions. Epochs follow each other without a gap. */
    position: Type.Number(),
  },
  noExtraKeys,
);
export type ZxidPoint = Static<typeof zxidPoint>;

const dataFileView = Type.Object(
  {
    kind: Type.Union([Type.Literal('snapshot'), Type.Literal('log')]),
    /** The name without its folder, such as `log.7f92317a6`. */
    name: Type.String(),
    bytes: count,
    /** First and last intact transaction of a log. Both are the zxid in the name of a snapshot, or of a log without one. */
    from: zxidPoint,
    to: zxidPoint,
    /** A few words to draw beside the file, such as "ends inside a record"; null if the file is intact. */
    damage: orNull(Type.Object({ byte: orNull(count), label: localText }, noExtraKeys)),
  },
  noExtraKeys,
);
export type DataFileView = Static<typeof dataFileView>;

/** The files of one member. */
const copyView = Type.Object(
  {
    name: copyName,
    /** Whether Apache ZooKeeper 3.9 starts on these files. */
    starts: Type.Boolean(),
    /** `lossy`: it starts, but without some of its transactions. */
    state: Type.Union([Type.Literal('intact'), Type.Literal('lossy'), Type.Literal('broken')]),
    /** "Newest copy", "Can start", "Cannot start", … */
    label: localText,
    /** The last transaction that can be read without a break; null if no snapshot loads. */
    last: orNull(zxidPoint),
    /** Number of transactions by which the newest copy is ahead; null if that is unknown. */
    behind: orNull(count),
    /** Ordered by zxid. */
    files: Type.Array(dataFileView),
  },
  noExtraKeys,
);
export type CopyView = Static<typeof copyView>;

const fileFinding = Type.Object(
  {
    rule: Type.String(),
    level: findingLevel,
    copy: copyName,
    /** Path of the file, or of the folder if a file is missing. */
    file: Type.String(),
    byte: orNull(count),
    /** The cause in one line, without a full stop. */
    text: localText,
    /** Rows of a table, beginning with the file. A row with a zxid can link to that transaction. */
    evidence: Type.Array(
      Type.Object({ label: localText, value: localText, zxid: orNull(hex64) }, noExtraKeys),
    ),
    consequence: localText,
  },
  noExtraKeys,
);
export type FileFinding = Static<typeof fileFinding>;

/** A row of the table of checks, with one cell for each copy. */
const fileCheck = Type.Object(
  {
    id: Type.String(),
    title: localText,
    cells: Type.Array(
      Type.Object(
        {
          state: Type.Union([Type.Literal('passed'), Type.Literal('failed'), Type.Literal('unchecked')]),
          text: localText,
        },
        noExtraKeys,
      ),
    ),
  },
  noExtraKeys,
);
export type FileCheck = Static<typeof fileCheck>;

const adviceStep = Type.Object(
  { text: localText, command: orNull(Type.String()), procedure: Type.Optional(procedure) },
  noExtraKeys,
);
export type AdviceStep = Static<typeof adviceStep>;

const filesAdvice = Type.Object(
  {
    /** The loss from the advised way, such as "no transaction is lost". */
    loss: localText,
    title: localText,
    reason: localText,
    steps: Type.Array(adviceStep),
    /** A repair into a copy, with the values for its plan. `isAdvised` if the advice needs it; otherwise it is the last resort. */
    repair: orNull(
      Type.Object(
        { copy: copyName, without: Type.Array(hex64), text: localText, isAdvised: Type.Boolean() },
        noExtraKeys,
      ),
    ),
  },
  noExtraKeys,
);
export type FilesAdvice = Static<typeof filesAdvice>;

const filesVerdict = Type.Object(
  {
    /** The worst level among the findings; `healthy` if there is only advice. */
    state: Type.Union([Type.Literal('now'), Type.Literal('soon'), Type.Literal('healthy')]),
    /** Two parts of one line, the first in bold: "zk-2 cannot start:", "its last log ends inside a record." */
    headline: Type.Object({ lead: localText, rest: localText }, noExtraKeys),
    /** In the order of the command line. */
    copies: Type.Array(copyView),
    /** Name of the copy with the highest readable zxid; null if none can be read. */
    newest: orNull(copyName),
    /** Whether the copies have the same history where they overlap; null if there is nothing to compare. */
    agree: orNull(Type.Boolean()),
    /** Up to about 200 transactions in ascending order, for the labels of the axis. */
    marks: Type.Array(zxidPoint),
    /** Worst first. */
    findings: Type.Array(fileFinding),
    checks: Type.Array(fileCheck),
    /** How much was read, such as "every record was read". */
    coverage: localText,
    advice: filesAdvice,
  },
  noExtraKeys,
);
export type FilesVerdict = Static<typeof filesVerdict>;

/** The verdict on opened files. Ask again while both `verdict` and `failure` are null. */
export const filesView = Type.Object(
  {
    progress: Type.Object({ readBytes: count, totalBytes: count }, noExtraKeys),
    verdict: orNull(filesVerdict),
    /** The reason why the files could not be read. */
    failure: orNull(localText),
  },
  noExtraKeys,
);
export type FilesView = Static<typeof filesView>;

export const repairPlanQuery = Type.Object(
  {
    copy: copyName,
    /** Zxids of oversized transactions to leave out, separated by commas. */
    without: Type.Optional(Type.String({ pattern: '^(0x[0-9a-f]{1,16}(,0x[0-9a-f]{1,16}){0,999})?$' })),
  },
  noExtraKeys,
);

const lostTxn = Type.Object(
  {
    zxid: hex64,
    atMs: wallMs,
    /** create, setData, multi, closeSession, … */
    op: Type.String(),
    /** The first few paths, and the number of all. */
    paths: Type.Array(Type.String()),
    pathCount: count,
    why: localText,
  },
  noExtraKeys,
);
export type LostTxn = Static<typeof lostTxn>;

export const repairPlan = Type.Object(
  {
    copy: copyName,
    /** The reason why these files cannot be repaired. */
    refusal: orNull(localText),
    summary: localText,
    /** The differences between the copy and the original, one sentence each. */
    changes: Type.Array(localText),
    /** Zxid of the last transaction that the copy contains. */
    lastZxid: orNull(hex64),
    /** The first 1,000 lost transactions that can still be read. The copy contains a file with all of them. */
    lost: Type.Array(lostTxn),
    /** Number of lost transactions that can still be read. */
    lostCount: count,
    /** The lost parts that cannot be read, one sentence each. */
    unreadable: Type.Array(localText),
    /** A folder that does not exist, and the command that writes the copy there. */
    suggestedTo: Type.String(),
    command: Type.String(),
  },
  noExtraKeys,
);
export type RepairPlan = Static<typeof repairPlan>;

export const repairBody = Type.Object(
  {
    copy: copyName,
    without: Type.Optional(Type.Array(hex64, { maxItems: 1_000 })),
    /** A folder on the machine where Vivarium runs. It must not exist. */
    to: Type.String({ minLength: 1, maxLength: 4_096 }),
  },
  noExtraKeys,
);
export type RepairBody = Static<typeof repairBody>;

export const repairResult = Type.Object(
  {
    /** The reason why nothing was written, such as a folder that exists; null after a repair. */
    refusal: orNull(localText),
    /** Absolute path of the copy. */
    to: Type.String(),
    /** The steps from the copy to a serving ensemble. */
    steps: Type.Array(adviceStep),
  },
  noExtraKeys,
);
export type RepairResult = Static<typeof repairResult>;
