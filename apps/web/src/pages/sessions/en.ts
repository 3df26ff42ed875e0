import type { Catalogue } from '../../shared/i18n/message.ts';
import { plural } from '../../shared/i18n/plural.ts';
import { createTexts, type TranslateArea } from '../../shared/i18n/texts.ts';

export const en = {
  title: 'Sessions',
  list: 'All sessions',
  lastKnown: ({ time }) => `This is the last known state, from ${time}.`,
  unlisted: 'No member lists its sessions.',
  'owners.only': 'Sessions without ephemeral znodes are not listed.',
  'owners.partial':
    'Only a part of the tree was searched, because of its size or its ACLs. There may be more ephemeral znodes.',
  'owners.unread': 'The tree has not been searched for ephemeral znodes yet.',
  caption: ({ n }) => plural(n, 'session', 'sessions'),
  'heading.late': ({ n }) => `${plural(n, 'session is', 'sessions are')} about to expire.`,
  'heading.others': ({ n }) => ` ${plural(n, 'other session is', 'other sessions are')} not close to expiry.`,
  'heading.clients': ({ n }) =>
    Number(n) === 0 ? 'No client has a session.' : `${plural(n, 'client has', 'clients have')} a session.`,
  'heading.atLeast': ({ n }) =>
    Number(n) === 0
      ? 'No client session is listed, but the list may be incomplete.'
      : `At least ${plural(n, 'client has', 'clients have')} a session.`,
  'heading.owners': ({ n }) =>
    Number(n) === 0
      ? 'No session owns an ephemeral znode.'
      : `${plural(n, 'session owns', 'sessions own')} ephemeral znodes.`,
  'heading.ownersAtLeast': ({ n }) =>
    `At least ${plural(n, 'session owns', 'sessions own')} ephemeral znodes.`,
  'heading.fine': ' None was close to expiry when last read.',
  'heading.hosts': ({ n, hosts }) =>
    `${plural(n, 'session', 'sessions')} from ${plural(hosts, 'host', 'hosts')}`,
  'heading.own': ({ n }) => `, including ${n} of Vivarium’s own`,
  filter: 'Search sessions',
  filterHint: 'Session id, host, path or a pasted log line',
  searching: 'Searching…',
  wholeId: 'Enter the whole session id. Searching by its first digits needs permission to close sessions.',
  again: 'Refresh',
  reading: 'Reading the sessions…',
  readAt: ({ age }) => `read ${age}`,
  client: 'Client',
  address: 'Address',
  member: 'Member',
  timeout: 'Timeout',
  ephemerals: 'Ephemerals',
  lastSeen: 'Last heard',
  expires: 'Expires in',
  own: 'Vivarium’s own',
  ms: ({ s }) => `${s} s`,
  expiresIn: ({ s }) => `${s} s`,
  expiring: 'now',
  onlyOwn: ({ n }) => `No client sessions besides Vivarium’s own (${n}).`,
  noMatch: 'No session matches the search.',
  noId: 'No session has this id: it was closed or has expired.',
  idUnlisted: 'No listed session has this id. The list is incomplete, so the session may still exist.',
  noOwner: 'No session owns an ephemeral node at or below this path.',
  cut: ({ shown, total }) => `${shown} of ${total} shown. Search to find the others.`,
  noTimeouts: 'Sessions do not expire while there is no leader.',
  late: 'late heartbeat',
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
  'most.title': 'Sessions with most ephemerals',
  'hosts.title': 'Connections by host',
  'members.title': 'Clients by member',
  'members.note': 'The counts leave out the connections of Vivarium.',
  'hosts.caption': ({ n }) => `${plural(n, 'connection', 'connections')} in total`,
  'hosts.limit': ({ n }) => `limit per host: ${n} on each member`,
  'hosts.near': 'near the limit',
  'ended.title': 'Sessions ended today',
  'ended.time': 'Time',
  'ended.since': ({ time }) => `since ${time}`,
  'ended.none': 'No session that held ephemeral nodes has ended.',
  'ended.closed': 'closed',
  'ended.expired': 'expired',
  'ended.held': ({ n }) => `held ${plural(n, 'ephemeral node', 'ephemeral nodes')}`,
  'ended.back': 'client is back with a new session',
  gone: ({ alias }) => `${alias} no longer exists: it was closed or has expired.`,
  notListed: ({ alias }) => `${alias} is not listed. The list is incomplete, so the session may still exist.`,
  detail: 'Impact if this session ends',
  detailCaption: 'if this session ends',
  asking: 'Asking the members what this session holds…',
  since: 'Connected at',
  lastOp: 'Last operation',
  traffic: 'Packets (from client, to client)',
  id: 'Session id',
  idHint:
    'The id as it appears in client logs. Treat it as a password: only users allowed to close sessions see it.',
  copyId: 'Copy id',
  copied: 'Session id copied',
  vanish: ({ n }) => `${plural(n, 'ephemeral node is deleted', 'ephemeral nodes are deleted')}`,
  vanishAtLeast: ({ n }) => `At least ${plural(n, 'ephemeral node is', 'ephemeral nodes are')} deleted`,
  vanishNone: 'No ephemeral node is deleted.',
  vanishUnknown: 'Cannot tell which ephemeral nodes would be deleted: no member reports them.',
  more: ({ n }) => `and ${n} more`,
  told: ({ n }) => `${plural(n, 'session gets', 'sessions get')} a watch notification`,
  toldNone: 'No other session gets a watch notification.',
  toldUnknown: 'Cannot tell which sessions would get a watch notification.',
  possiblyTold: ({ n }) =>
    `${plural(n, 'session watches', 'sessions watch')} a parent of these nodes, and may be notified.`,
  watchedBy: ({ names }) => `watched by ${names}`,
  ownWatches: ({ n }) =>
    Number(n) === 1
      ? 'This session’s watch is removed'
      : `This session’s ${plural(n, 'watch is', 'watches are')} removed`,
  ownWatchesNone: 'No watch of this session is listed.',
  recipes: 'Locks, elections and groups',
  'holds.lock': ({ path }) => `holds the lock ${path}`,
  'waits.lock': ({ path }) => `waits for the lock ${path}`,
  'holds.election': ({ path }) => `leads the election at ${path}`,
  'waits.election': ({ path }) => `is a candidate in the election ${path}`,
  'holds.group': ({ path }) => `is in the group ${path}`,
  next: ({ name }) => `${name} would take over`,
  close: 'Close session',
  closeTitle: ({ alias }) => `Close ${alias}?`,
  closeOp: ({ alias, member }) => `closeSession ${alias} on member ${member}`,
  closeFollows: ({ ephemerals, told }) =>
    `${plural(ephemerals, 'ephemeral node is', 'ephemeral nodes are')} deleted and ${plural(told, 'other session is', 'other sessions are')} notified. The closed session’s client gets SESSIONEXPIRED and must open a new session. This cannot be undone.`,
  closeFollowsUnsure: ({ ephemerals }) =>
    `${plural(ephemerals, 'ephemeral node is', 'ephemeral nodes are')} deleted; how many other sessions are notified is unknown. The closed session’s client gets SESSIONEXPIRED and must open a new session. This cannot be undone.`,
  closeUnknown:
    'This session’s ephemeral nodes are deleted; how many is unknown. Its client gets SESSIONEXPIRED and must open a new session. This cannot be undone.',
  closeOwn: 'This is Vivarium’s own session: the dashboard opens a new one at once.',
  closed: ({ alias }) => `${alias} is closed`,
  closedVanished: ({ alias, n }) =>
    `${alias} is closed, ${plural(n, 'ephemeral node', 'ephemeral nodes')} deleted`,
  notOurs:
    'This session cannot be closed from here. Stop its client; the session then expires after its timeout.',
  of: ({ path }) => `Sessions that own or watch ${path}`,
  'of.owner': 'owned by',
  'of.noOwner': 'not ephemeral, so no session owns it',
  'of.watched': 'watched by',
  'of.unwatched': 'not watched',
  'of.noneListed': 'no watch listed',
  'of.watchesUnknown': 'watchers unknown',
  'of.close': 'Close',
} satisfies Catalogue;

export const useSessionTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
export type SessionTranslate = TranslateArea<typeof en>;
