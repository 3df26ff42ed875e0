import type { Reason, ReasonCode, ReasonOf, StandingFault, StorageAction } from '@vivarium/timeline';

/** A fault that a Vivarium member reports in its answer to `srvr`. */
export type ReportedFault = StandingFault | { readonly kind: 'diskFull'; readonly reason: Reason };

type Check = (value: unknown) => boolean;

/** Longer `Fault data:` lines are skipped, because faults are kept in memory and sent to every open dashboard page. */
const JSON_MAX_CHARS = 16_384;
const ACTIONS: Readonly<Record<StorageAction, true>> = {
  makeDirectory: true,
  readDirectory: true,
  writeDirectory: true,
  prepareDirectory: true,
  lock: true,
  read: true,
  writeSnapshot: true,
  writeLog: true,
  closeLog: true,
  createLog: true,
  storeEpoch: true,
  cutLog: true,
  readLog: true,
};

const isText = (value: unknown): value is string => typeof value === 'string';
const isTextOrNull: Check = (value) => value === null || isText(value);
const isInteger: Check = Number.isSafeInteger;

const FAULTS = {
  evenVoters: { voters: isInteger },
  sidTwice: { sid: isInteger, address: isTextOrNull },
  listsDiffer: { by: isInteger, sid: isInteger, theirs: isTextOrNull, ours: isTextOrNull },
  memberRefused: { at: isText, cause: isText },
  diskFull: { cause: isText },
} satisfies Record<ReportedFault['kind'], Record<string, Check>>;

/** Reason codes for a refused connection or a full disk, each with a validator for each of its fields. */
const REASONS = {
  quoted: { text: isText },
  closedByOther: {},
  dialTimeout: { withinMs: isInteger },
  tlsMissing: {},
  tlsClosed: {},
  tlsFailed: { error: isText },
  certificateMissing: {},
  certificateExpired: {},
  certificateNotYetValid: {},
  certificateRejected: { error: isText },
  certificateUntrusted: { trustStore: isText, error: isText },
  certificateOfOther: { names: isText, host: isText, setting: isText },
  loginMissing: {},
  loginRefused: { user: isText },
  loginFailed: { error: isText },
  storageFailed: {
    action: (value) => isText(value) && Object.hasOwn(ACTIONS, value),
    path: isText,
    errno: (value) => isText(value) && /^[A-Z0-9_]*$/.test(value),
    error: isText,
  },
} satisfies { readonly [C in ReasonCode]?: Record<Exclude<keyof ReasonOf<C>, 'code'>, Check> };

/**
 * Parses the JSON of a `Fault data:` line; null if it is malformed or of an unknown kind. Accepts data from later
 * releases: unknown fields are dropped, and an unknown reason code is replaced by the English text in `cause`.
 */
export function readFaultData(json: string): ReportedFault | null {
  const sent = json.length > JSON_MAX_CHARS ? null : parseJson(json);
  const fault = knownFields(sent, 'kind', FAULTS);
  if (fault === null || !isText(fault.cause)) return fault as ReportedFault | null;
  const reason = knownFields((sent as { reason?: unknown }).reason, 'code', REASONS) as Reason | null;
  const { cause: text, ...facts } = fault;
  return { ...facts, reason: reason ?? { code: 'quoted', text } } as ReportedFault;
}

function parseJson(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return null;
  }
}

/**
 * Copies the fields of `value` that are listed in `shapes[value[tag]]`. Returns null if `shapes` has no such entry or a
 * field fails its check.
 */
function knownFields(
  value: unknown,
  tag: string,
  shapes: Readonly<Record<string, Readonly<Record<string, Check>>>>,
): Record<string, unknown> | null {
  if (typeof value !== 'object' || value === null) return null;
  const sent = value as Record<string, unknown>;
  const name = sent[tag];
  if (!isText(name) || !Object.hasOwn(shapes, name)) return null;
  const known: Record<string, unknown> = { [tag]: name };
  for (const [field, isValid] of Object.entries(shapes[name] ?? {})) {
    const fact = sent[field];
    if (!isValid(fact)) return null;
    // Replace control and format characters: when this text is displayed, they could break lines or reorder the text
    // around it.
    known[field] = isText(fact) ? fact.replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, '\ufffd') : fact;
  }
  return known;
}
