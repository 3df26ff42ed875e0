import type { LocalText } from '../local-text.ts';
import type { WriteGuard } from './guard.ts';

/** The fields that confirm a write: those of `guard`, and two that a request has beside it. */
export type Answers = WriteGuard & { typedName?: string | undefined; ephemeralsToo?: boolean };

/** Something that the author of a write must confirm. */
export interface Confirmation {
  readonly code: ConfirmationCode;
  /** Its subjects: the protected path, the name to type, the members or the paths at risk. */
  readonly names: string[];
  /** Number of znodes that it applies to, if a plan has counted them. */
  readonly count?: number;
}

export interface ConfirmationRule {
  readonly field: keyof Answers;
  /** The switch with which a command gives it. `only` names the one command that has it. */
  readonly flag?: { readonly name: string; readonly help: string; readonly only?: 'import' };
  /** A command prints this if the flag is missing. Default: a sentence that names the flag. */
  readonly advice?: (subjects: { readonly names: string[]; readonly count?: number }) => string;
  /** A form asks with a checkbox that has this label. */
  readonly checkbox?: LocalText;
  /** A form asks for the name of the znode. */
  readonly asksName?: true;
  /** A form gives it without a question, because its plan shows a warning. */
  readonly isWarning?: true;
  /** Title of the dialog that asks if a write is refused for it. */
  readonly dialog?: LocalText;
}

const values = (count = 0, kind = ''): string =>
  `${count.toLocaleString('en-US')} ${kind}${count === 1 ? 'value' : 'values'}`;

const LOCK_OUT = {
  field: 'lockOut',
  checkbox: { en: 'Set this ACL anyway', zh: '仍然设置此 ACL' },
} as const;
const BROKEN = {
  field: 'allowBroken',
  flag: {
    name: 'allow-broken',
    help: 'replace valid values even if the new ones have syntax errors',
    only: 'import',
  },
  isWarning: true,
} as const;

const RULES = {
  REVIEW_NEEDED: { field: 'reviewed' },
  REASON_NEEDED: { field: 'reason', advice: () => 'Add --reason TEXT and --ticket ID.' },
  PROTECTED: {
    field: 'confirm',
    advice: ({ names: [path] }) => `To write to ${path}, add --confirm ${path}.`,
  },
  WRONG_NAME: { field: 'typedName', asksName: true },
  EPHEMERALS_INSIDE: {
    field: 'ephemeralsToo',
    checkbox: { en: 'Also delete the ephemeral znodes', zh: '一并删除临时节点' },
  },
  MOVE_LOSES: {
    field: 'acceptLoss',
    checkbox: { en: 'Accept this loss and move anyway', zh: '接受这些损失，仍然移动' },
  },
  LOCKS_EVERYBODY: LOCK_OUT,
  LOCKS_DASHBOARD: LOCK_OUT,
  KEEPER_DROPS_ACL: LOCK_OUT,
  OVERWRITES_MASKED: { field: 'overwriteMasked' },
  UNMASKS: {
    field: 'unmask',
    dialog: { en: 'Make masked values visible?', zh: '要让已隐藏的值变为可见吗？' },
  },
  HARMS_APPLICATION: {
    field: 'harmful',
    flag: { name: 'allow-harmful', help: 'write even if that would harm a known application, such as Kafka' },
    advice: ({ names: [root] }) => `It affects ${root}. If that is intended, add --allow-harmful.`,
    asksName: true,
    dialog: { en: 'Change an application’s znode?', zh: '要更改应用的节点吗？' },
  },
  BREAKS_SYNTAX: {
    ...BROKEN,
    advice: ({ count }) =>
      `${values(count, 'valid ')} would be replaced with a syntax error. Fix the source, or add --allow-broken.`,
  },
  ADDS_CONFLICT_MARKER: {
    ...BROKEN,
    advice: ({ count }) =>
      `${values(count)} would get a conflict marker. Resolve the Git conflict, or add --allow-broken.`,
  },
  LIMIT_UNKNOWN: {
    field: 'uncheckedMembers',
    flag: {
      name: 'allow-unchecked',
      help: "write values above 1 MiB even if a member's jute.maxbuffer could not be checked",
    },
    advice: ({ names }) => `Verify jute.maxbuffer on ${names.join(', ')}, then add --allow-unchecked.`,
    dialog: { en: 'Write without checking every member?', zh: '部分成员未经检查，仍要写入吗？' },
  },
  IRREVERSIBLE: { field: 'irreversible' },
} as const satisfies Record<string, ConfirmationRule>;

export type ConfirmationCode = keyof typeof RULES;

/** How each confirmation is given and asked for, by the code of the error that a write gets without it. */
export const CONFIRMATIONS: { readonly [Code in ConfirmationCode]: ConfirmationRule & (typeof RULES)[Code] } =
  RULES;

/** Returns the fields that give these confirmations. Only the user can give a reason. */
export function answersTo(confirmations: readonly Confirmation[]): Answers {
  const entries = confirmations.flatMap(({ code, names }): [string, unknown][] => {
    const { field } = CONFIRMATIONS[code];
    if (field === 'confirm' || field === 'typedName') return [[field, names[0]]];
    return field === 'reason' ? [] : [[field, field === 'uncheckedMembers' ? names : true]];
  });
  return Object.fromEntries(entries);
}

export function isAnswered(confirmation: Confirmation, answers: Answers): boolean {
  const { field } = CONFIRMATIONS[confirmation.code];
  if (field === 'reason') return Boolean(answers.reason?.trim() && answers.ticket?.trim());
  if (field === 'uncheckedMembers') return confirmation.names.every((name) => answers[field]?.includes(name));
  return answers[field] === answersTo([confirmation])[field];
}

/** Returns the protected path that a write to `path` must confirm; null if there is none. */
export function protectingPrefix(prefixes: readonly string[], path: string): string | null {
  const isAbove = (each: string): boolean => path[each.length] === '/' && path.startsWith(each);
  return prefixes.find((each) => path === each || each === '/' || isAbove(each)) ?? null;
}
