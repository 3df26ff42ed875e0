import type { Fault, JobView } from '@vivarium/contract';
import Type, { type TSchema } from 'typebox';

const path = Type.String({ minLength: 1 });
const textOrNull = Type.Union([Type.String(), Type.Null()]);
const numberOrNull = Type.Union([Type.Number(), Type.Null()]);
const integerOrNull = Type.Union([Type.Integer(), Type.Null()]);
const flag = Type.Optional(Type.Literal(true));

const storedFault = Type.Object({
  code: Type.String(),
  meaning: Type.String(),
  next: Type.String(),
  about: Type.Optional(Type.String()),
  current: Type.Optional(Type.Unsafe<NonNullable<Fault['current']>>(Type.Object({}))),
  needs: Type.Optional(Type.Unsafe<NonNullable<Fault['needs']>>(Type.Object({}))),
});

/** The field `view` of `job.json`. This does not compile if a job gains a field that would not survive a restart. */
export const storedView = Type.Object({
  id: Type.String(),
  kind: Type.Enum([
    'deletePlan',
    'delete',
    'copyPlan',
    'copy',
    'move',
    'acl',
    'export',
    'importPlan',
    'import',
    'search',
    'sizes',
    'undo',
    'restore',
    'compare',
    'cleanupPlan',
    'cleanup',
    'aclPlan',
    'restorePlan',
    'replacePlan',
    'replace',
    'editPlan',
    'edit',
  ]),
  state: Type.Enum(['running', 'waiting', 'done', 'cancelled', 'failed', 'interrupted']),
  who: Type.String(),
  path,
  isSubset: flag,
  target: Type.Union([path, Type.Null()]),
  query: textOrNull,
  startedAtMs: Type.Number(),
  approvedAtMs: Type.Optional(Type.Number()),
  endedAtMs: numberOrNull,
  done: Type.Integer(),
  total: integerOrNull,
  perSecond: Type.Number(),
  leftMs: numberOrNull,
  counts: Type.Array(Type.Tuple([Type.String(), Type.Integer()])),
  isAtMost: flag,
  wasWaiting: flag,
  rejectedBy: Type.Optional(Type.String()),
  items: Type.Integer(),
  itemsFound: Type.Integer(),
  digest: textOrNull,
  fault: Type.Union([storedFault, Type.Null()]),
  fileBytes: integerOrNull,
  canResume: Type.Boolean(),
  undo: Type.Union([
    Type.Object({ id: Type.String(), writes: Type.Integer(), untilMs: Type.Number() }),
    Type.Null(),
  ]),
  uncheckedMembers: Type.Optional(Type.Array(Type.String())),
  usesMasked: Type.Optional(Type.Boolean()),
} satisfies Record<Exclude<keyof JobView, 'plan' | 'holdsBack' | 'confirmations'>, TSchema>);

/** A line of `items.jsonl`. */
export const storedItem = Type.Object({
  what: Type.String(),
  path,
  detail: textOrNull,
  bytes: integerOrNull,
  nodes: integerOrNull,
});
