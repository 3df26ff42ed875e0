import { type Answer, parseConf, type Where } from '@vivarium/observe';
import type { Reason } from '@vivarium/timeline';

/** Commands that ClickHouse Keeper allows by default. */
const KEEPER_DEFAULT =
  'conf,cons,crst,envi,ruok,srst,srvr,stat,wchs,dirs,mntr,isro,rcvr,apiv,csnp,lgif,rqld,rclc,clrs,ftfl,ydld,pfev';
const KEEPER_KNOWS: ReadonlySet<string> = new Set([...KEEPER_DEFAULT.split(','), 'dump', 'wchc', 'wchp']);

/**
 * Returns the four-letter commands that a ClickHouse Keeper allows, according to its reply to `conf`; null if the reply
 * does not list them.
 */
export function keeperAllows(conf: Answer): readonly string[] | null {
  const settings = conf.outcome === 'text' ? parseConf(conf.text) : null;
  const list =
    settings?.get('four_letter_word_allow_list') ?? settings?.get('four_letter_word_white_list') ?? null;
  return list === null ? null : list.split(',').map((word) => word.trim());
}

/**
 * Whether the server closed the connection without an answer. ClickHouse Keeper does this both when it refuses a
 * command and when the requested list is empty.
 */
export function isEmpty({ outcome, ...answer }: Answer): boolean {
  return outcome === 'unreachable' && 'reason' in answer && answer.reason.code === 'closedUnanswered';
}

/**
 * Interprets an empty reply from ClickHouse Keeper as either a refusal or an empty list. `allowed` is the result of
 * `keeperAllows`.
 */
export function emptyAnswer(word: string, { host, port }: Where, allowed: readonly string[] | null): Answer {
  if (!KEEPER_KNOWS.has(word))
    return { outcome: 'not-whitelisted', reason: { code: 'unknownToKeeper', command: word } };
  if (allowed?.some((each) => each === word || each === '*') === true) return { outcome: 'text', text: '' };
  const reason: Reason = { code: 'notInAllowList', command: word, at: `${host}:${port}` };
  return { outcome: 'not-whitelisted', reason };
}

export function isRefusal({ outcome }: Answer): boolean {
  return outcome === 'not-whitelisted';
}

/**
 * Returns a configuration line for ClickHouse Keeper's `keeper_server` section. The line adds `word` and `dump`
 * to the allowed four-letter commands. Returns null if Keeper does not implement `word`.
 */
export function keeperLine(word: string, allowed: readonly string[] | null): string | null {
  if (!KEEPER_KNOWS.has(word)) return null;
  const words = [...new Set([...(allowed ?? KEEPER_DEFAULT.split(',')), 'dump', word])];
  return `<four_letter_word_allow_list>${words.join()}</four_letter_word_allow_list>`;
}
