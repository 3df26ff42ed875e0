import type { Reason, StorageAction } from '../reason/reason.ts';

/**
 * Patterns that map English texts back to reason codes, for the elections and events that the first release stored
 * with only a text. No other file parses such texts.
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

/** Parses an English `cause` written by an earlier release into a reason. An unknown text gets the code `quoted`. */
export function readReason(text: string): Reason {
  return readFullDisk(text) ?? readKnown(text) ?? { code: 'quoted', text };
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
