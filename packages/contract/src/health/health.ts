import { DAY_MS } from '@vivarium/timeline';
import Type, { type Static } from 'typebox';
import { PASTED_CHARS_MAX, UNITS_NAMED_MAX } from '../limits.ts';
import { localText } from '../local-text.ts';
import { noExtraKeys, orNull, wallMs } from '../scalars.ts';
import { procedure } from './fix-steps.ts';
import { maintenanceWindow } from './maintenance.ts';

const count = Type.Integer({ minimum: 0 });

/**
 * `now`: wrong already, or a limit within 48 hours. `soon`: a limit within 30 days, growth without end, or a harmful
 * bug. `advice`: the rest.
 */
export const findingLevel = Type.Union([Type.Literal('now'), Type.Literal('soon'), Type.Literal('advice')]);
export type FindingLevel = Static<typeof findingLevel>;

/** The subject of a finding. */
const findingSubject = Type.Object(
  {
    kind: Type.Union([
      Type.Literal('member'),
      Type.Literal('client'),
      Type.Literal('znode'),
      Type.Literal('ensemble'),
    ]),
    /** `host:port` of a member, the address of a client, the path of a znode, or `host:port` of all members. */
    name: Type.String(),
    /** Id and display name of a member. */
    member: Type.Optional(Type.Integer()),
    label: Type.Optional(Type.String()),
    /** Id of the application that the znode belongs to, if the finding is about that application. */
    application: Type.Optional(Type.String()),
  },
  noExtraKeys,
);
export type FindingSubject = Static<typeof findingSubject>;

/** A page of the same ensemble, such as `tree` or `recipes/locks`, with the values of its query. */
const findingLink = Type.Object(
  { page: Type.String(), search: Type.Record(Type.String(), Type.String()) },
  noExtraKeys,
);
export type FindingLink = Static<typeof findingLink>;

export const muteView = Type.Object(
  {
    reason: Type.String(),
    who: Type.String(),
    atMs: wallMs,
    untilMs: wallMs,
    /** ID of the maintenance window, if the mute comes from one. */
    window: Type.Optional(Type.String()),
  },
  noExtraKeys,
);
export type MuteView = Static<typeof muteView>;

/** A mute that covers `count` broken units of an open finding. `units` names the first of them. */
const partialMute = Type.Object({ mute: muteView, count, units: Type.Array(Type.String()) }, noExtraKeys);
export type PartialMute = Static<typeof partialMute>;

/** A problem that a rule has found. It never contains a session id, and of znode data only names that no mask hides. */
export const finding = Type.Object(
  {
    /** Stays the same while the rule finds the same subject, also after a restart. */
    id: Type.String(),
    rule: Type.String(),
    level: findingLevel,
    subject: findingSubject,
    /** The cause in one line, without a full stop. */
    text: localText,
    evidence: localText,
    /** The source of the evidence, such as `mntr`. */
    source: localText,
    consequence: localText,
    fix: localText,
    /** A command or a line of configuration that belongs to `fix`. */
    copy: orNull(Type.String()),
    /** The procedure of the manual whose conditions apply before a member is changed. */
    procedure: Type.Optional(procedure),
    link: orNull(findingLink),
    /** The measured value that the rule compares with its limit. */
    value: orNull(Type.Number()),
    /** When the problem was first seen; it may be older. */
    sinceMs: wallMs,
    /** Estimated time at which a limit is reached. */
    dueMs: orNull(wallMs),
    mute: orNull(muteView),
    /** The first affected units, such as shards. Muted ones are left out unless all are muted. */
    units: Type.Optional(Type.Array(Type.String())),
    partialMutes: Type.Optional(Type.Array(partialMute)),
    /** Set while its rule cannot see the subject, so that this is the last known state. */
    isUnconfirmed: Type.Optional(Type.Boolean()),
    /** Id of the finding that explains this one. A symptom follows its cause in a list, and is not counted. */
    symptomOf: Type.Optional(Type.String()),
    /** Set for a symptom whose `fix` only refers to its cause. */
    isFixHeld: Type.Optional(Type.Boolean()),
  },
  noExtraKeys,
);
export type Finding = Static<typeof finding>;

/** A problem that has not lasted long enough to be a finding. It sends no alert and changes no exit code. */
const pendingProblem = Type.Object(
  {
    ...finding.properties,
    /** Estimated time at which it becomes a finding if it lasts. */
    confirmAtMs: wallMs,
    /** Set if its rule has more pending problems than are listed. */
    hasMore: Type.Optional(Type.Literal(true)),
  },
  noExtraKeys,
);
export type PendingProblem = Static<typeof pendingProblem>;

/**
 * The sum of all rules. `now`, `soon` and `advice` count findings that are neither muted nor symptoms; `passed`,
 * `unchecked` and `pending` count rules.
 */
export const healthVerdict = Type.Object(
  {
    state: Type.Union([
      Type.Literal('now'),
      Type.Literal('soon'),
      /** No member answers, so nothing else is known. */
      Type.Literal('unknown'),
      /** Nothing is found so far, but a check is pending, or one that could not run may hide an outage. */
      Type.Literal('checking'),
      /** Every rule that could run has passed, or has only advice or muted findings. */
      Type.Literal('healthy'),
    ]),
    now: count,
    soon: count,
    advice: count,
    muted: count,
    passed: count,
    unchecked: count,
    /** Rules that wait for their first facts, or for a suspected problem to last. */
    pending: count,
    /** Set if over a third of the rules could not be checked, or ACLs hide a subtree. A heading then must not say "Healthy". */
    isPartial: Type.Optional(Type.Boolean()),
  },
  noExtraKeys,
);
export type HealthVerdict = Static<typeof healthVerdict>;

const live = {
  verdict: healthVerdict,
  /** Worst first, including muted ones. Each cause is followed by its symptoms. */
  findings: Type.Array(finding),
  /** Worst first, without advice, load spikes and muted problems. `symptomOf` names a finding or another pending problem. */
  pendingProblems: Type.Optional(Type.Array(pendingProblem)),
  /** The limit in effect for each rule that has one, by the rule's id. */
  limits: Type.Record(Type.String(), Type.Number()),
  /** The active maintenance windows, newest first. Absent if there are none. */
  maintenance: Type.Optional(Type.Array(maintenanceWindow)),
};

/** The part of the health that every page gets through the stream. */
export const healthState = Type.Object(live, noExtraKeys);
export type HealthState = Static<typeof healthState>;

const uncheckedRule = Type.Object(
  {
    rule: Type.String(),
    title: localText,
    reason: localText,
    /** A line of configuration that would allow the check. */
    setting: orNull(Type.String()),
    /** The single reasons and settings that `reason` and `setting` join. */
    gaps: Type.Optional(
      Type.Array(
        Type.Object(
          {
            code: Type.Optional(Type.String()),
            reason: localText,
            setting: orNull(Type.String()),
            /** Id of the finding or pending problem about the outage that causes it. */
            outage: Type.Optional(Type.String()),
          },
          noExtraKeys,
        ),
      ),
    ),
    /** Whether waiting will settle it, or a part of it. */
    isPending: Type.Boolean(),
  },
  noExtraKeys,
);
export type UncheckedRule = Static<typeof uncheckedRule>;

/** The cost of reading a fact for the ensemble: nothing beyond the status poll, four-letter commands, or reads of znodes. */
const checkCost = Type.Union([Type.Literal('none'), Type.Literal('commands'), Type.Literal('reads')]);
export type CheckCost = Static<typeof checkCost>;

/** A group of rules that the page sums up in one tile. */
const healthArea = Type.Union([
  Type.Literal('quorum'),
  Type.Literal('latency'),
  Type.Literal('data'),
  Type.Literal('clients'),
  Type.Literal('applications'),
  Type.Literal('security'),
]);
export type HealthArea = Static<typeof healthArea>;

/** Figures that only the checks collect. Each is null until it has been read. */
const healthFigures = Type.Object(
  {
    /** Znodes that `world:anyone` may change. A lower bound if only a part of the tree was read. */
    openZnodes: orNull(Type.Object({ count, isLowerBound: Type.Boolean(), readAtMs: wallMs }, noExtraKeys)),
    znodesDayAgo: orNull(count),
  },
  noExtraKeys,
);
export type HealthFigures = Static<typeof healthFigures>;

/** Findings of level now or soon that have ended in the last 24 hours. They are not stored. */
const resolvedProblems = Type.Object(
  {
    /** Start of the time that the list covers. */
    fromMs: wallMs,
    /** Newest first. */
    problems: Type.Array(
      Type.Object(
        { ...Type.Pick(finding, ['id', 'rule', 'level', 'text', 'sinceMs']).properties, endedMs: wallMs },
        noExtraKeys,
      ),
    ),
  },
  noExtraKeys,
);
export type ResolvedProblems = Static<typeof resolvedProblems>;

const passedCheck = Type.Object(
  {
    rule: Type.String(),
    title: localText,
    summary: orNull(localText),
    /** The limit with which `summary` was compared, in the same unit. */
    summaryLimit: Type.Optional(localText),
    /** Time of the oldest reading behind it, if one is taken less often than once a minute. */
    readAtMs: Type.Optional(wallMs),
    /** Names of the members that were not checked. */
    without: Type.Optional(Type.Array(Type.String())),
  },
  noExtraKeys,
);
export type PassedCheck = Static<typeof passedCheck>;

export const healthView = Type.Object(
  {
    ...live,
    checkedAtMs: wallMs,
    /** `summary` is the figure that passed, such as "2.8 ms". Rules for something that is not in use are left out. */
    passed: Type.Array(passedCheck),
    /** Rules that passed on the members that respond. They are in `unchecked` too, because of those that are out. */
    partlyPassed: Type.Optional(Type.Array(passedCheck)),
    /** The area of each rule, by the rule's id. Rules about Vivarium itself have none. */
    areas: Type.Optional(Type.Record(Type.String(), healthArea)),
    figures: Type.Optional(healthFigures),
    resolved: Type.Optional(resolvedProblems),
    /** Rules that could not be checked, wholly or for some members. Such a rule may have findings too. */
    unchecked: Type.Array(uncheckedRule),
    /** The sources of facts. `text` says how much a source with a budget has covered. */
    coverage: Type.Array(
      Type.Object(
        { source: Type.String(), cost: checkCost, readAtMs: orNull(wallMs), text: orNull(localText) },
        noExtraKeys,
      ),
    ),
  },
  noExtraKeys,
);
export type HealthView = Static<typeof healthView>;

export const healthReportQuery = Type.Object(
  {
    format: Type.Optional(Type.Union([Type.Literal('json'), Type.Literal('markdown')])),
    language: Type.Optional(Type.Union([Type.Literal('en'), Type.Literal('zh')])),
  },
  noExtraKeys,
);

export const checkBody = Type.Object({}, noExtraKeys);

export const explainBody = Type.Object({ text: Type.String({ maxLength: PASTED_CHARS_MAX }) }, noExtraKeys);

/** The findings of the rules for server logs in pasted lines. They say nothing about the present state of the ensemble. */
export const explainedLines = Type.Object(
  {
    /** Number of log entries in the text. An entry includes its stack trace. */
    entries: count,
    /** Worst first. */
    causes: Type.Array(
      Type.Object(
        {
          ...Type.Pick(finding, [
            'id',
            'rule',
            'level',
            'text',
            'evidence',
            'consequence',
            'fix',
            'copy',
            'procedure',
            'steps',
          ]).properties,
          /** Whether later lines show that the member has recovered. */
          isOver: Type.Boolean(),
        },
        noExtraKeys,
      ),
    ),
  },
  noExtraKeys,
);
export type ExplainedLines = Static<typeof explainedLines>;

const findingId = Type.String({ minLength: 1, maxLength: 10_000 });

export const muteBody = Type.Object(
  {
    id: findingId,
    /** Default: all units that the finding has at present. */
    units: Type.Optional(Type.Array(findingId, { minItems: 1, maxItems: UNITS_NAMED_MAX })),
    reason: Type.String({ pattern: '\\S', maxLength: 500 }),
    /** From a minute to a year. */
    forMs: Type.Integer({ minimum: 60_000, maximum: 366 * DAY_MS }),
  },
  noExtraKeys,
);
export type MuteBody = Static<typeof muteBody>;

export const unmuteBody = Type.Object(
  {
    id: findingId,
    /** Ends only the mute that was set at this time. Default: all mutes of the finding. */
    atMs: Type.Optional(wallMs),
  },
  noExtraKeys,
);
export type UnmuteBody = Static<typeof unmuteBody>;
