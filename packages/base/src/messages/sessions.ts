import type { SessionList, SessionPage, SessionSearch } from '@vivarium/contract';
import type { Catalogue } from '../message.ts';

/** The messages that the Sessions page shares with `vivarium clients`. */
export const SESSION_EN = {
  unlisted: 'None of the members provide a session list.',
  'owners.only': 'Sessions without ephemeral znodes are not listed.',
  'owners.partial':
    'Only part of the tree was searched because of its size or ACLs. There may be more ephemeral znodes.',
  'owners.unread': 'The tree has not been searched for ephemeral znodes yet.',
  wholeId: 'Enter the full session ID. Searching by prefix requires permission to close sessions.',
  own: 'Vivarium’s own',
  onlyOwn: ({ n }) => `No client sessions besides Vivarium’s own (${n}).`,
  noMatch: 'No matching sessions.',
  noId: 'No session has this ID. It was closed or has expired.',
  idUnlisted: 'No listed session has this ID. The list is incomplete, so the session may still exist.',
  noOwner: 'No session owns an ephemeral znode at or below this path.',
  late: 'late heartbeat',
  disconnected: 'disconnected',
} satisfies Catalogue;

/**
 * Returns whether the session list is complete. It is complete if all members answered, or if it uses the observer tap
 * (the dashboard's feed of the leader's transactions).
 */
export function isWhole({ blind, sources }: Pick<SessionList, 'blind' | 'sources'>): boolean {
  return blind.length === 0 || (sources ?? []).some(({ name }) => name === 'tap');
}

/** Whether a session that is not in the list has ended. Only the leader knows those that are between two members. */
export function provesEnd(list: SessionPage | undefined): boolean {
  if (list === undefined || list.isLastKnown || !isWhole(list)) return false;
  return list.timeoutsCount || (list.sources ?? []).some(({ name }) => name === 'tap');
}

/** Whether the list has only the owners of ephemeral znodes, because no member lists its sessions. */
export function isOfOwners(list: SessionPage | undefined): boolean {
  return list?.owners !== undefined && !list.hasSource;
}

/** Says why a search found nothing. It claims an end or an absence only if the list is complete. */
export function noMatchText(
  { isWholeId, digits, path }: SessionSearch,
  list: SessionPage,
  t: (key: keyof typeof SESSION_EN) => string,
): string {
  if (isWholeId) return t(provesEnd(list) ? 'noId' : 'idUnlisted');
  if (digits !== null && !list.hasIds) return t('wholeId');
  return t(path !== null && isWhole(list) ? 'noOwner' : 'noMatch');
}

/** Returns the messages that say what the list lacks, because its usual data sources are unavailable. */
export function listLimits(list: SessionPage): (keyof typeof SESSION_EN)[] {
  const { owners, hasSource, isLastKnown } = list;
  if (owners === undefined) return hasSource || isLastKnown ? [] : ['unlisted'];
  const isUnread = owners.state === 'unread';
  const keys: (keyof typeof SESSION_EN)[] = [];
  if (owners.isPartial) keys.push(isUnread ? 'owners.unread' : 'owners.partial');
  if (isOfOwners(list) && !isUnread) keys.push('owners.only');
  return keys;
}
