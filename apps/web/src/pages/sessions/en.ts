import { SESSION_EN } from '@vivarium/base';
import type { Catalogue } from '../../shared/i18n/message.ts';
import { plural } from '../../shared/i18n/plural.ts';
import { createTexts, type TranslateArea } from '../../shared/i18n/texts.ts';

export const en = {
  ...SESSION_EN,
  title: 'Sessions',
  list: 'All sessions',
  lastKnown: ({ time }) => `Showing the last known state, from ${time}.`,
  unreported: 'The session list is unavailable',
  caption: ({ n }) => plural(n, 'session', 'sessions'),
  'heading.late': ({ n }) => `${plural(n, 'session is', 'sessions are')} about to expire.`,
  'heading.disconnected': ({ n }) =>
    `${plural(n, 'session with ephemeral znodes has lost its connection', 'sessions with ephemeral znodes have lost their connections')}.`,
  'heading.atLeast': ({ count }) => `At least ${count}`,
  'heading.owners': ({ n }) =>
    Number(n) === 0
      ? 'No sessions own ephemeral znodes.'
      : `${plural(n, 'session owns', 'sessions own')} ephemeral znodes.`,
  'heading.ownersAtLeast': ({ n }) =>
    `At least ${plural(n, 'session owns', 'sessions own')} ephemeral znodes.`,
  'heading.hosts': ({ n, hosts }) =>
    `${plural(n, 'session', 'sessions')} from ${plural(hosts, 'host', 'hosts')}`,
  'heading.own': ({ n }) => `Includes ${n} of Vivarium’s own`,
  filter: 'Search sessions',
  filterHint: 'Session ID, host, path, or a pasted log line',
  searching: 'Searching…',
  again: 'Refresh',
  reading: 'Loading sessions…',
  client: 'Client',
  address: 'Address',
  member: 'Member',
  timeout: 'Timeout',
  ephemerals: 'Ephemerals',
  lastSeen: 'Last seen',
  expires: 'Expires in',
  ms: ({ s }) => `${s} s`,
  expiresIn: ({ s }) => `${s} s`,
  expiring: 'now',
  cut: ({ shown, total }) => `Showing ${shown} of ${total}. Use search to find the rest.`,
  noTimeouts: 'Sessions do not expire while there is no leader.',
  rest: ({ n }) => `${n} more`,
  showMore: ({ n }) => `Show ${n} more`,
  heard: ({ s }) => `with a heartbeat in the last ${s} s`,
  by: 'Group by',
  'by.application': 'Application',
  'by.host': 'Host',
  'by.member': 'Member',
  'by.none': 'None',
  'group.others': 'Other clients',
  'group.host.unknown': 'Unknown host',
  'group.member.unknown': 'Unknown member',
  'group.own': 'Vivarium',
  'most.title': 'Sessions with the most ephemerals',
  'hosts.title': 'Connections by host',
  'members.title': 'Clients by member',
  'members.note': 'Counts exclude Vivarium’s own connections.',
  'hosts.caption': ({ n }) => `${plural(n, 'connection', 'connections')} in total`,
  'hosts.limit': ({ n }) => `per-host limit: ${n} on each member`,
  'hosts.near': 'near the limit',
  'ended.title': 'Sessions ended today',
  'ended.time': 'Time',
  'ended.since': ({ n, time }) => `at least ${n} since ${time}`,
  'ended.closed': 'closed',
  'ended.expired': 'expired',
  'ended.unknown': 'closed or expired',
  'ended.more': ({ n }) => `and at least ${n} more`,
  'ended.held': ({ n }) => `owned ${plural(n, 'ephemeral znode', 'ephemeral znodes')}`,
  'ended.count': ({ n }) => `at least ${plural(n, 'session', 'sessions')}`,
  'gone.closed': ({ alias }) => `${alias} no longer exists: its client closed it.`,
  'gone.expired': ({ alias }) => `${alias} no longer exists: it has expired.`,
  gone: ({ alias }) => `${alias} no longer exists: it was closed or has expired.`,
  'gone.deleted': ({ n }) => `${plural(n, 'ephemeral znode was', 'ephemeral znodes were')} deleted with it`,
  'gone.lastSeen': ({ n }) => `It last owned ${plural(n, 'ephemeral znode', 'ephemeral znodes')}`,
  'gone.lastOwned': ({ n }) =>
    `The ${plural(n, 'ephemeral znode', 'ephemeral znodes')} that it last owned ${Number(n) === 1 ? 'was' : 'were'} deleted`,
  changed: ({ n }) =>
    `It now owns ${plural(n, 'ephemeral znode', 'ephemeral znodes')}. Click Refresh to update the lists below.`,
  notListed: ({ alias }) => `${alias} is not listed. The list is incomplete, so the session may still exist.`,
  detail: 'Impact if this session ends',
  detailCaption: 'if this session ends',
  asking: 'Loading session details from the members…',
  since: 'Connected at',
  lastOp: 'Last operation',
  traffic: 'Packets (received, sent)',
  id: 'Session ID',
  idHint:
    'The ID as it appears in client logs. Treat it like a password: only users who can close sessions can see it.',
  copyId: 'Copy ID',
  copied: 'Session ID copied',
  vanish: ({ n }) => `${plural(n, 'ephemeral znode would be deleted', 'ephemeral znodes would be deleted')}`,
  vanishAtLeast: ({ n }) => `At least ${plural(n, 'ephemeral znode', 'ephemeral znodes')} would be deleted`,
  vanishNone: 'No ephemeral znodes would be deleted.',
  vanishUnknown: 'Cannot determine which ephemeral znodes would be deleted because no member reports them.',
  more: ({ n }) => `and ${n} more`,
  told: ({ n }) => `${plural(n, 'session', 'sessions')} would get a watch notification`,
  toldAtLeast: ({ n }) => `At least ${plural(n, 'session', 'sessions')} would get a watch notification`,
  toldNone: 'No other sessions would get a watch notification.',
  toldUnknown: 'Cannot determine which sessions would get a watch notification.',
  possiblyTold: ({ n }) =>
    `${plural(n, 'session is watching', 'sessions are watching')} a parent of these znodes and may be notified.`,
  watchedBy: ({ names }) => `watched by ${names}`,
  ownWatches: ({ n }) =>
    Number(n) === 1
      ? 'This session’s watch would be removed'
      : `This session’s ${plural(n, 'watch', 'watches')} would be removed`,
  ownWatchesNone: 'No watches are listed for this session.',
  recipes: 'Locks, elections, and groups',
  'holds.lock': ({ path }) => `holds the lock ${path}`,
  'waits.lock': ({ path }) => `is waiting for the lock ${path}`,
  'holds.election': ({ path }) => `leads the election at ${path}`,
  'waits.election': ({ path }) => `is a candidate in the election at ${path}`,
  'holds.group': ({ path }) => `is in the group ${path}`,
  next: ({ name }) => `${name} would take over`,
  close: 'Close session',
  closeTitle: ({ alias }) => `Close ${alias}?`,
  closeOp: ({ alias, member }) => `closeSession ${alias} on member ${member}`,
  closeFollows: ({ ephemerals, told }) =>
    `${plural(ephemerals, 'ephemeral znode', 'ephemeral znodes')} will be deleted and ${plural(told, 'other session', 'other sessions')} will be notified. The client will get SESSIONEXPIRED and must open a new session. This cannot be undone.`,
  closeFollowsUnsure: ({ ephemerals }) =>
    `${plural(ephemerals, 'ephemeral znode', 'ephemeral znodes')} will be deleted, and an unknown number of other sessions will be notified. The client will get SESSIONEXPIRED and must open a new session. This cannot be undone.`,
  closeUnknown:
    'Any ephemeral znodes owned by this session will be deleted, but Vivarium cannot tell how many there are. The client will get SESSIONEXPIRED and must open a new session. This cannot be undone.',
  closeOwn: 'This is Vivarium’s own session. The dashboard will immediately open a new one.',
  closed: ({ alias }) => `Closed ${alias}`,
  closedVanished: ({ alias, n }) =>
    `Closed ${alias} and deleted ${plural(n, 'ephemeral znode', 'ephemeral znodes')}`,
  notOurs:
    'This session cannot be closed from here. Stop its client, and the session will expire after its timeout.',
  of: ({ path }) => `Sessions that own or watch ${path}`,
  'of.owner': 'owned by',
  'of.noOwner': 'not ephemeral, so no session owns it',
  'of.watched': 'watched by',
  'of.unwatched': 'not watched',
  'of.noneListed': 'no watches listed',
  'of.watchesUnknown': 'watchers unknown',
  'of.close': 'Close',
} satisfies Catalogue;

export const useSessionTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
export type SessionTranslate = TranslateArea<typeof en>;
