import type { DataSourceState, TimelineEvent } from '../model/event.ts';
import type { StandingFault } from '../model/standing-fault.ts';
import type { Reason, StorageAction } from '../reason/reason.ts';

/**
 * Patterns that map English texts back to reason codes, for input that has only the text: elections recorded by the
 * first release, and the `Fault:` lines of servers that send no `Fault data:`. No other file parses such texts.
 * `{name}` matches a word, `{name*}` several words, `{name#}` a number, `{name>}` a nested reason.
 */
const TEXTS: readonly (readonly [text: string, code: Reason['code']])[] = [
  ['started', 'started'],
  ['paused', 'paused'],
  ['resumed', 'resumed'],
  ['restarted', 'restarted'],
  ['its thread was ended', 'threadEnded'],
  ['recovering its directory', 'recovering'],
  ['status poll', 'statusPoll'],
  ['seen by the probe', 'seenByProbe'],
  ['the disk failed', 'diskFailed'],
  ['the counter of this epoch is used up', 'epochUsedUp'],
  ['no quorum supports us', 'noQuorumSupport'],
  ['the members of the ensemble have changed', 'membersChanged'],
  ['the leader {leader#} is gone', 'leaderGone'],
  ['the leader {leader#} is not in our configuration', 'leaderUnknown'],
  ["the leader's link closed: {why>}", 'leaderLinkClosed'],
  ['the leader cannot be reached: {why>}', 'leaderUnreachable'],
  ['the leader was silent for {limit} ({ticks#} ticks)', 'leaderSilent'],
  ['no quorum in step within initLimit ({ticks#} ticks), phase {phase}', 'noQuorumInSync'],
  ['only {inTouch#} of {voters#} voters are in touch', 'tooFewVoters'],
  ['server {server#} knows more than we do (epoch {epoch#}, zxid {zxid#})', 'learnerAhead'],
  ["the leader's epoch {epoch#} is below {accepted#}, which we accepted", 'epochTooLow'],
  ['TRUNC to {to}, our log ends at {end}', 'truncBeyondLog'],
  ['back to {to} we cannot go: our files end at {end} and reach no further back', 'cannotTruncate'],
  ['too many links in silence', 'tooManySilentLinks'],
  ['too far behind while it synchronizes', 'learnerTooFarBehind'],
  ['a proposal unacknowledged for syncLimit', 'proposalUnacknowledged'],
  ['the same learner came again', 'learnerReturned'],
  ['too much waits behind a sync', 'syncBacklog'],
  ['silent for {limit}', 'learnerSilent'],
  ['the other side closed it', 'closedByOther'],
  ['it reads too slowly', 'readsTooSlowly'],
  ['we do not lead', 'notLeading'],
  ['more than can wait for our disk', 'diskBacklog'],
  ['the link to {at} is cut', 'linkCut'],
  ['no answer within {withinMs#} ms', 'dialTimeout'],
  ['it does not use TLS, which sslQuorum=true demands', 'tlsMissing'],
  ['it closed the connection during the TLS handshake; its log may say why', 'tlsClosed'],
  ['TLS handshake failed: {error*}', 'tlsFailed'],
  ['it sent no certificate', 'certificateMissing'],
  ['its certificate has expired', 'certificateExpired'],
  ['its certificate is not valid yet', 'certificateNotYetValid'],
  ['it rejects the certificate of this member ({error*})', 'certificateRejected'],
  ['no authority in {trustStore*} has signed its certificate ({error*})', 'certificateUntrusted'],
  ['its certificate is for {names*}, not for {host}; {setting}=false would accept it', 'certificateOfOther'],
  ['it does not log in, and quorum.auth.serverRequireSasl is set', 'loginMissing'],
  ['the login of {user*} was refused', 'loginRefused'],
  ['its login failed: {error*}', 'loginFailed'],
];

const PATTERNS: Readonly<Record<string, string>> = { '#': '\\d{1,16}', '>': '.+', '*': '.+', '': '\\S+' };
const readers = TEXTS.map(([text, code]) => ({ code, pattern: patternOf(text) }));

const FULL_DISK = {
  pattern:
    /^cannot (.+?) (\/.*): ((?:no space is left on the device|the disk quota is used up): free some space) \((\w+)\)$/,
  actions: new Map<string, StorageAction>([
    ['write the snapshot', 'writeSnapshot'],
    ['write the transaction log', 'writeLog'],
    ['close the transaction log', 'closeLog'],
    ['create the transaction log', 'createLog'],
    ['store the epoch in', 'storeEpoch'],
    ['cut the log in', 'cutLog'],
    ['read the log in', 'readLog'],
  ]),
};

const DISK_FAULT = /^the disk is full: (.+)$/;
const EVEN = /^an even number of voters \((\d{1,9})\) survives no more failures than \d{1,9} would$/;
const TWICE =
  /^two servers say that they are server (\d{1,15})(?:, one of them at (.+?))?: each needs a number of its own in its myid file$/;
const REFUSED = /^no connection with the member at (\S+): (.+)$/;
const DIFFER = /^server (\d{1,15}) (.+): all members need the same server lines$/;
const THEIRS_MISSING = /^has no line server\.(\d{1,15}), and this one has (.+)$/;
const OURS_MISSING = /^has the line server\.(\d{1,15})=(.+), and this one has none$/;
const BOTH = /^has the line server\.(\d{1,15})=(.+), and this one (.+)$/;

/** Parses an English `cause` written by an earlier release into a reason. An unknown text gets the code `quoted`. */
export function readReason(text: string): Reason {
  return readFullDisk(text) ?? readKnown(text) ?? { code: 'quoted', text };
}

/** Parses the `Fault:` line about a full disk into its reason; null for any other text. */
export function readDiskFault(text: string): Reason | null {
  const cause = DISK_FAULT.exec(text)?.[1];
  return cause === undefined ? null : readReason(cause);
}

/** Parses a `Fault:` line of `srvr` into the configuration problem that it describes; null if the text is unknown. */
export function readFault(text: string): StandingFault | null {
  const even = EVEN.exec(text);
  if (even !== null) return { kind: 'evenVoters', voters: Number(even[1]) };
  const twice = TWICE.exec(text);
  if (twice !== null) return { kind: 'sidTwice', sid: Number(twice[1]), address: twice[2] ?? null };
  const [, at, why] = REFUSED.exec(text) ?? [];
  if (at !== undefined && why !== undefined)
    return { kind: 'memberRefused', at, cause: why, reason: readReason(why) };
  const differ = DIFFER.exec(text);
  if (differ === null) return null;
  const [by, what] = [Number(differ[1]), differ[2] ?? ''];
  const kind = 'listsDiffer';
  const noTheirs = THEIRS_MISSING.exec(what);
  if (noTheirs !== null) return { kind, by, sid: Number(noTheirs[1]), theirs: null, ours: noTheirs[2] ?? '' };
  const noOurs = OURS_MISSING.exec(what);
  if (noOurs !== null) return { kind, by, sid: Number(noOurs[1]), theirs: noOurs[2] ?? '', ours: null };
  const both = BOTH.exec(what);
  if (both === null) return null;
  return { kind, by, sid: Number(both[1]), theirs: both[2] ?? '', ours: both[3] ?? '' };
}

/** An event in the format of Vivarium's first release: with the English `cause`, but no structured `reason`. */
export type ReleasedEvent = ReleasedShape<TimelineEvent>;
type ReleasedShape<E> = E extends { readonly reason: unknown }
  ? Omit<E, 'reason'>
  : E extends { readonly type: 'meansChanged' }
    ? Omit<E, 'state'> & {
        readonly state: { readonly name: DataSourceState['name']; readonly cause?: string };
      }
    : never;

/** Adds the missing `reason` to an event in the format of the first release, which callers may still pass. */
export function withReason(event: TimelineEvent | ReleasedEvent): TimelineEvent {
  switch (event.type) {
    case 'meansChanged': {
      const { state } = event;
      if (!('cause' in state) || state.cause === undefined || 'reason' in state)
        return event as TimelineEvent;
      return { ...event, state: { ...state, reason: readReason(state.cause) } } as TimelineEvent;
    }
    case 'threadChanged':
      return 'reason' in event ? event : { ...event, reason: readReason(event.detail) };
    case 'electionStarted':
    case 'learnerLost':
    case 'roleEnded':
    case 'modeChanged':
    case 'connectionClosed':
    case 'diskFailed':
    case 'statusUnavailable':
    case 'memberUnlisted':
      return 'reason' in event ? event : { ...event, reason: readReason(event.cause) };
    default:
      return event;
  }
}

function readFullDisk(text: string): Reason | null {
  const [, what = '', path = '', error = '', errno = ''] = FULL_DISK.pattern.exec(text) ?? [];
  const action = FULL_DISK.actions.get(what);
  return action === undefined ? null : { code: 'storageFailed', action, path, errno, error };
}

function readKnown(text: string): Reason | null {
  for (const { code, pattern } of readers) {
    const match = pattern.exec(text);
    if (match === null) continue;
    const facts = Object.entries(match.groups ?? {}).map(([name, value]): [string, unknown] => {
      if (name === 'why') return [name, readReason(value)];
      return [name, /^\d+$/.test(value) ? Number(value) : value];
    });
    return { code, ...Object.fromEntries(facts) } as Reason;
  }
  return null;
}

function patternOf(text: string): RegExp {
  const escaped = text.replace(/[.()?]/g, '\\$&');
  const source = escaped.replace(
    /\{(\w+)([#>*]?)\}/g,
    (_, name: string, kind: string) => `(?<${name}>${PATTERNS[kind]})`,
  );
  return new RegExp(`^${source}$`);
}
