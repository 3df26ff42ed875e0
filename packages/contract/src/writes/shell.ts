import Type, { type Static } from 'typebox';
import { planTicks } from '../jobs/plan-ticks.ts';
import { noExtraKeys, orNull, znodePath } from '../scalars.ts';
import { undoOffer, writeGuard } from './guard.ts';

/** Id of a shell session, chosen by the server. The session belongs to the browser that opened it. */
const shellId = Type.String({ pattern: '^[0-9a-f]{32}$' });

/** The confirmation that the user gives after a `question`. */
export const shellConsent = Type.Object(
  {
    /** The question's plan. Its job is started, and the command does not wait for its end. */
    plan: Type.Optional(Type.String({ maxLength: 40 })),
    /** These three are as in `POST /api/bulk/delete`. */
    ticks: Type.Optional(planTicks),
    typedName: Type.Optional(Type.String()),
    ephemeralsToo: Type.Optional(Type.Boolean()),
  },
  noExtraKeys,
);
export type ShellConsent = Static<typeof shellConsent>;

/** Why a command has not run yet: it has a plan to review, or it cannot be undone. */
export const shellQuestion = Type.Object(
  {
    path: znodePath,
    /** Id of the job that previews a write to a subtree. It may still be running. */
    plan: Type.Optional(Type.String()),
    /** Why there would be no undo. `busy`: the znode changed each time that its value had been stored. */
    final: Type.Optional(
      Type.Union([
        Type.Literal('ensemble'),
        Type.Literal('ephemeral'),
        Type.Literal('unreadable'),
        Type.Literal('busy'),
        /** The undo is stored, but an ACL, a hard quota or `jute.maxbuffer` may refuse it. */
        Type.Literal('refused'),
      ]),
    ),
  },
  noExtraKeys,
);
export type ShellQuestion = Static<typeof shellQuestion>;

/** Request to run one command line in the page's zkCli shell. */
export const shellBody = Type.Object(
  {
    /** Shell session to use; null opens a new one with its own client, identities, watches and history. */
    session: orNull(shellId),
    line: Type.String({ maxLength: 1_100_000 }),
    /** The user's confirmations for a write; required if the command writes. */
    guard: Type.Optional(writeGuard),
    /** If present, even empty, a command that has a plan or cannot be undone returns a `question` instead of running. */
    consent: Type.Optional(shellConsent),
    /** For a `deleteall` without `consent`, as in `POST /api/bulk/delete`. */
    typedName: Type.Optional(Type.String()),
    /** IANA name of the zone in which a new session prints times; UTC when missing. */
    timeZone: Type.Optional(Type.String({ maxLength: 64 })),
  },
  noExtraKeys,
);
export type ShellBody = Static<typeof shellBody>;

/** A line of shell output. Parts of the line that have a `path` are shown as links to that znode. */
export const shellLine = Type.Object(
  {
    stream: Type.Union([Type.Literal('out'), Type.Literal('err')]),
    parts: Type.Array(
      Type.Union([Type.String(), Type.Object({ text: Type.String(), path: znodePath }, noExtraKeys)]),
    ),
  },
  noExtraKeys,
);
export type ShellLine = Static<typeof shellLine>;

export const shellResult = Type.Object(
  {
    session: shellId,
    /** Output lines. Watch events that arrived since the previous response come first. */
    lines: Type.Array(shellLine),
    /** Why the output was cut: too many lines, or the command ran too long. */
    cut: orNull(Type.Union([Type.Literal('lines'), Type.Literal('time')])),
    /** 0, 1 if the command or a part of it failed, or 127 for an unknown command. */
    exitCode: Type.Integer(),
    /** ZooKeeper's name for the error with which the command failed. */
    code: orNull(Type.String()),
    /** Name of the command if it was refused because it needs a terminal; the page then shows an explanation. */
    terminalOnly: orNull(Type.String()),
    /** Whether the shell session has watches that may print events later. */
    watches: Type.Boolean(),
    undo: Type.Optional(undoOffer),
    /** Id of the job that writes the subtree. */
    job: Type.Optional(Type.String()),
    question: Type.Optional(shellQuestion),
  },
  noExtraKeys,
);
export type ShellResult = Static<typeof shellResult>;

/** Long poll for the shell's watch events. Returns as soon as there is one, or after SHELL_WAIT_MS. */
export const shellEventsBody = Type.Object({ session: shellId }, noExtraKeys);

export const shellEvents = Type.Object({ lines: Type.Array(shellLine) }, noExtraKeys);
export type ShellEvents = Static<typeof shellEvents>;

/** Requests completions for the text before the cursor. */
export const shellCompleteBody = Type.Object(
  { session: orNull(shellId), text: Type.String({ maxLength: 65_536 }) },
  noExtraKeys,
);
export type ShellCompleteBody = Static<typeof shellCompleteBody>;

export const shellCompletions = Type.Object(
  {
    session: shellId,
    /** Index in the request's `text` at which the word being completed begins. */
    start: Type.Integer(),
    words: Type.Array(Type.String()),
    /** Total number of possible completions. */
    total: Type.Integer(),
    /** Common prefix of all completions. */
    common: Type.String(),
  },
  noExtraKeys,
);
export type ShellCompletions = Static<typeof shellCompletions>;
