import {
  CONFIRMATIONS,
  type Confirmation,
  FAULT_TEXTS,
  type Fault,
  type FaultCode,
  type FaultDetails,
  isOwnDeadline,
  LIMIT_TEXTS,
  type Limit,
  limitText,
  OWN_DEADLINE_TEXT,
  type Right,
  uploadMeaning,
} from '@vivarium/contract';

/** An error with its HTTP status and the body that explains it. */
export class FaultError extends Error {
  readonly status: number;
  readonly fault: Fault;

  constructor(fault: Fault, status = statusOf(fault.code)) {
    super(`${fault.code}: ${fault.meaning}`);
    this.fault = fault;
    this.status = status;
  }
}

export type FaultFacts = Pick<Fault, 'current' | 'about' | 'details' | 'confirmations'>;

export function faultOf(code: FaultCode, facts: FaultFacts = {}): Fault {
  const general = isOwnDeadline({ code, ...facts }) ? OWN_DEADLINE_TEXT : FAULT_TEXTS[code];
  const { meaning, next } = limitText(LIMIT_TEXTS, { code, ...facts }) ?? general;
  const cause = uploadMeaning({ code, ...facts });
  const filled = (text: string): string => text.replace('{about}', () => facts.about ?? '');
  return { code, meaning: cause ?? filled(meaning), next: filled(next), ...facts };
}

export function apiError(code: FaultCode, facts: FaultFacts = {}): FaultError {
  return new FaultError(faultOf(code, facts));
}

/** Creates the error TOO_LARGE for one limit. `words` fill the gaps in the limit's text. */
export function tooLarge(limit: Limit, ...words: readonly (string | number)[]): FaultError {
  const values = words.map(String);
  return apiError('TOO_LARGE', { about: [limit, ...values].join(' '), details: { kind: limit, values } });
}

export function noRight(right: Right, code: 'NO_RIGHT' | 'LOCKED' = 'NO_RIGHT'): FaultError {
  return apiError(code, { about: right, details: { right } });
}

/** Creates the error BAD_UPLOAD for one kind of problem. */
export function badUpload(
  kind: string,
  more: Pick<FaultDetails, 'line' | 'cause' | 'values'> = {},
): FaultError {
  const parts = [kind, more.line, more.cause, more.values?.join(',')];
  const about = parts.filter((part) => part !== undefined).join(' ');
  return apiError('BAD_UPLOAD', { about, details: { kind, ...more } });
}

/** Creates the refusal of a write that lacks these confirmations. */
export function unconfirmed(first: Confirmation, ...others: Confirmation[]): FaultError {
  const about = first.names.length === 0 ? {} : { about: first.names.join(', ') };
  return apiError(first.code, { ...about, confirmations: [first, ...others] });
}

const STATUS = new Map<string, number>([
  ['NONODE', 404],
  ['NODEEXISTS', 409],
  ['BADVERSION', 409],
  ['RECREATED', 409],
  ['NOTEMPTY', 409],
  ['NOAUTH', 403],
  ['BAD_ORIGIN', 403],
  ['NO_RIGHT', 403],
  ['EXPOSES_LOGIN', 403],
  ['NOCHILDRENFOREPHEMERALS', 409],
  ['INVALIDACL', 400],
  ['BADARGUMENTS', 400],
  ['BAD_REQUEST', 400],
  ['BAD_RETENTION', 400],
  ['ENSEMBLE_NEEDED', 400],
  ['NO_SESSION', 401],
  ['SESSION_ENDED', 401],
  ['BAD_TOKEN', 401],
  ['NOT_FOUND', 404],
  ['PAST_NOT_KEPT', 404],
  ['LISTING_GONE', 404],
  ['NO_SUCH_MEMBER', 404],
  ['NOT_EMBEDDED', 409],
  ['CANNOT_HAND_OVER', 409],
  ['NOT_HANDED_OVER', 409],
  ['MEMBER_NOT_RUNNING', 409],
  ['MEMBER_CANNOT_START', 500],
  ['TOO_LARGE', 413],
  ['BAD_HOST', 421],
  ['OTHER_HOST', 421],
  ['OTHER_ORIGIN', 403],
  ['TOO_MANY', 429],
  ['TOO_MANY_JOBS', 429],
  ['SLOW_DOWN', 429],
  ['LOCKED', 423],
  ['REASON_SHORT', 428],
  ['SUBTREE_BY_JOB', 403],
  ['OTHERS_LOGIN', 403],
  ['ROOT_UNDELETABLE', 400],
  ['SHELL_ENDED', 409],
  ['IDENTITY_SHARED', 403],
  ['AUTHOR_LOCKED', 409],
  ['OWN_PLAN', 403],
  ['PERSON_NEEDED', 403],
  ['MOVE_EPHEMERAL', 409],
  ['NO_SUCH_SESSION', 404],
  ['NOT_OUR_SESSION', 409],
  ['BAD_UPLOAD', 400],
  ['EXPORT_TRUNCATED', 400],
  ['PRUNE_ROOT', 400],
  ['PRUNE_EMPTY', 400],
  ['PRUNE_PARTIAL', 400],
  ['BAD_EXCLUDE', 400],
  ['PRUNE_ERRORS', 400],
  ['PRUNE_NO_UNDO', 400],
  ['ROOT_GUESSED', 428],
  ['TARGET_INSIDE', 400],
  ['INTERNAL', 500],
  ['SYSTEMERROR', 502],
  ['MARSHALLINGERROR', 502],
  ['UNIMPLEMENTED', 501],
  ['QUOTAEXCEEDED', 409],
]);

/** Temporary ZooKeeper errors map to 503, unknown codes to 409. */
function statusOf(code: string): number {
  if (isUnavailable(code)) return 503;
  return Object.hasOwn(CONFIRMATIONS, code) ? 428 : (STATUS.get(code) ?? 409);
}

function isUnavailable(code: string): boolean {
  return [
    'CONNECTIONLOSS',
    'SESSIONEXPIRED',
    'OPERATIONTIMEOUT',
    'NOTREADONLY',
    'UNKNOWN_OUTCOME',
    'AUDIT_FAILED',
    'DATA_FOLDER_MISSING',
    'DATA_FOLDER_READ_ONLY',
    'DISK_FULL',
    'BACKUP_STORE',
  ].includes(code);
}
