import { candidateName, unitName } from '@vivarium/applications';
import { type AttentionItem, hostOf } from '@vivarium/contract';
import { marginOf } from '@vivarium/timeline';
import type { HealthCheck } from '../health/engine/checks.ts';
import type { FactLookup } from '../health/engine/rule-run.ts';
import { applicationStates, applications } from '../health/facts/applications.ts';
import { conf, cons } from '../health/facts/commands.ts';
import { heldLocks, largeZnodes, queues } from '../health/facts/recipes.ts';
import { sessions } from '../health/facts/sessions.ts';
import { status } from '../health/facts/status.ts';
import { failedQueues } from '../health/rules/applications/replication-queue.ts';
import { limitOf } from '../health/rules/tree/large-znode.ts';

const TOPICS_NAMED = 3;

/** Looks a finding's subject up in the facts. Returns null if the message has no form for it, as for a summary. */
type ItemOf = (check: HealthCheck, latest: FactLookup, limit: number) => AttentionItem | null;

/** The rules whose findings the `attention` message has, by their ids. */
export const ITEM_OF_RULE: Readonly<Record<string, ItemOf>> = {
  'member-silent'({ found: { subject }, sinceMs }, latest) {
    const fact = latest(status).value;
    const member = fact?.members.find(({ id }) => id === subject.member);
    if (fact === undefined || member === undefined) return null;
    const { id, name, cause, reason } = member;
    const losable = marginOf(fact.standing.verdict);
    return { code: 'memberDown', member: id, name, cause, reason, sinceMs, losable };
  },

  lag({ found: { subject, value: txns }, sinceMs }) {
    const { member, label: name } = subject;
    if (member === undefined || name === undefined || txns === undefined) return null;
    return { code: 'memberBehind', member, name, txns, sinceMs };
  },

  'silent-session'({ found: { link, sinceMs: lastSeenMs, dueMs: expiresMs } }, latest) {
    const session = latest(sessions).value?.sessions.find(({ alias }) => alias === link?.search.id);
    if (session === undefined || lastSeenMs === undefined || expiresMs === undefined) return null;
    const { alias, address } = session;
    const clients = latest(applications).value?.flatMap((each) => each.clients);
    const client = clients?.find((each) => each.session === alias);
    const role = client === undefined ? null : { role: client.role, name: client.name, path: client.path };
    const ephemerals = session.ephemerals.length;
    return { code: 'sessionSilent', alias, role, address, lastSeenMs, expiresMs, ephemerals };
  },

  'host-connections'({ found: { subject, key, value } }, latest) {
    const listed = latest(cons).value?.find(({ member }) => member.name === key);
    // A finding without a value comes from a log or a counter, which do not count the host's connections.
    if (listed === undefined || value === undefined) return null;
    const { id, name } = listed.member;
    const host = subject.name;
    const connections = listed.value.filter(({ address }) => hostOf(address) === host).length;
    const settings = latest(conf).value?.find(({ member }) => member.id === id)?.value;
    const limit = Number(settings?.get('maxClientCnxns'));
    return { code: 'manyConnections', host, member: id, name, connections, limit };
  },

  'large-znode'({ found: { subject, key } }, latest) {
    const fact = latest(largeZnodes).value;
    const node = fact?.large.find(({ path, what }) => path === subject.name && what === key);
    if (!fact || node === undefined) return null;
    const { path, what, bytes } = node;
    const assumed = fact.limitBytes === null ? ({ isLimitAssumed: true } as const) : {};
    return { code: 'largeZnode', path, what, bytes, limitBytes: limitOf(fact), ...assumed };
  },

  'held-lock'({ found: { subject } }, latest) {
    const lock = latest(heldLocks).value?.find(({ path }) => path === subject.name);
    if (lock === undefined) return null;
    const { path, holder, waiting, sinceMs } = lock;
    return { code: 'lockHeld', path, holder: candidateName(holder), alias: holder.session, waiting, sinceMs };
  },

  'growing-queue'({ found: { subject } }, latest) {
    const queue = latest(queues).value?.find(({ path }) => path === subject.name);
    if (!queue?.grows) return null;
    const { perSecond, sinceMs } = queue.grows;
    return { code: 'queueGrows', path: queue.path, depth: queue.depth, perSecond, sinceMs };
  },

  'replication-queue'({ found: { subject }, units, sinceMs }, latest, limit) {
    const state = latest(applicationStates).value?.find(({ id }) => id === subject.application);
    if (state === undefined) return null;
    const reported = new Set(units);
    const [worst] = failedQueues(state, limit)
      .filter((each) => each.kind === 'backlog')
      .filter(({ backlog }) => reported.has(backlog.name) && backlog.cells?.replica !== undefined)
      .sort((a, b) => (b.backlog.waiting ?? 0) - (a.backlog.waiting ?? 0));
    if (worst === undefined) return null;
    const { backlog, perSecond } = worst;
    const { path, waiting, cells } = backlog;
    const [table, replica] = [String(cells?.table), String(cells?.replica)];
    return { code: 'replicationQueue', path, table, replica, entries: waiting ?? 0, perSecond, sinceMs };
  },

  'shrunk-isr'({ found: { subject, value: partitions = 0 }, units, sinceMs }, latest) {
    const state = latest(applicationStates).value?.find(({ id }) => id === subject.application);
    const reported = new Set(units);
    const names = state?.failedChecks.flatMap((each) =>
      'unit' in each && reported.has(unitName(each.unit)) ? each.unit.name : [],
    );
    const topics = [...new Set(names)].slice(0, TOPICS_NAMED);
    return { code: 'shrunkIsr', root: subject.name, partitions, topics, sinceMs };
  },
};
