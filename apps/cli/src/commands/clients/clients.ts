import { setTimeout as delay } from 'node:timers/promises';
import {
  count,
  isWhole,
  listLimits,
  noMatchText,
  SESSION_EN,
  SPAN_EN,
  spanText,
  translate,
} from '@vivarium/base';
import {
  isSessionLate,
  type LoadView,
  readSessionSearch,
  type SessionPage,
  type SessionView,
} from '@vivarium/contract';
import { StartError } from '@vivarium/host';
import { type CommandApi, type CommandOptions, inTerminal, withApi } from '../../client/command-api.ts';
import { blindNotes, memberName, readSessions } from '../../client/session-list.ts';
import { untilStopped } from '../../client/until-stopped.ts';
import type { Input } from '../../flags/command.ts';
import { targetOf } from '../../flags/target-flags.ts';
import { UsageError } from '../../flags/usage-error.ts';
import type { Cell } from '../../terminal/table.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import { timeOf } from '../../terminal/time.ts';
import type { FLAGS } from './command.ts';

const INCOMPLETE = 3;
const FILTER_MAX = 4_096;
const OWNERS = { pollMs: 250, giveUpMs: 15_000 };
const LOAD = { pollMs: 500, giveUpMs: 40_000, spanMaxMs: 20_000 };

const t = translate({ ...SESSION_EN, ...SPAN_EN });

/** A session as `--json` prints it. */
type ClientRow = ReturnType<typeof rowOf>;

export async function run({ flags, operands }: Input<typeof FLAGS>, terminal: Terminal): Promise<number> {
  const [filter = '', ...more] = operands;
  if (more.length > 0 || filter.length > FILTER_MAX)
    throw new UsageError(`specify at most one FILTER, of up to ${count(FILTER_MAX)} characters`);
  const options = inTerminal(await targetOf(flags, terminal), terminal);
  const read = async (api: CommandApi) => {
    const load = flags.sort === 'load' ? await measureLoad(api, options) : null;
    return { load, list: await findSessions(api, filter, options.signal) };
  };
  const { load, list } = await withApi({ ...options, access: 'read' }, (api) =>
    untilStopped(read(api), options.signal),
  );
  const blind = blindNotes(list, list.blind);
  const notes = [...blind, ...listLimits(list).map((key) => t(key))];
  const { sessions = [], count: total = 0 } = list.matches ?? {};
  if (!list.hasSource && (list.owners === undefined || sessions.length === 0))
    throw new StartError([t('unlisted'), ...blind].join(' '));
  if (total > sessions.length)
    notes.push(`Only ${count(sessions.length)} of ${count(total)} sessions are listed.`);
  const rates = new Map(load?.all?.map(({ alias, perSecond }) => [alias, perSecond]));
  // A direct command opens several sessions itself.
  const listed = filter === '' ? sessions.filter(({ own }) => !own) : sessions;
  const rows = listed.map((session) => rowOf(list, session, rates.get(session.alias) ?? null));
  if (load !== null) rows.sort((a, b) => (b.requestsPerSecond ?? -1) - (a.requestsPerSecond ?? -1));
  const isComplete = list.hasSource && isWhole(list) && total === sessions.length;
  if (flags.json) {
    const time = timeOf(list.readAtMs);
    terminal.printJson({ time, isComplete, loadOverMs: load?.overMs ?? null, notes, sessions: rows });
  } else {
    const none =
      filter === '' && isComplete
        ? t('onlyOwn', { n: list.counts.own })
        : noMatchText(readSessionSearch(filter), list, t);
    if (rows.length === 0) terminal.print(none);
    else printRows(terminal, rows, load !== null, list.readAtMs);
    for (const note of notes) terminal.notify(note);
  }
  return isComplete ? 0 : INCOMPLETE;
}

/** If the members block `dump`, the server searches the tree for owners, and a later request gets that result. */
async function findSessions(api: CommandApi, q: string, signal: AbortSignal): Promise<SessionPage> {
  const untilMs = performance.now() + OWNERS.giveUpMs;
  let list = await readSessions(api, { q, withOwners: true });
  while (list.owners?.state === 'unread' && performance.now() < untilMs) {
    await delay(OWNERS.pollMs, undefined, { signal });
    list = await readSessions(api, { q, withOwners: true, maxAgeMs: OWNERS.giveUpMs });
  }
  return list;
}

/** Waits for a measurement that has ended after the command began. @throws StartError if the members give none */
async function measureLoad(
  api: CommandApi,
  { showProgress, signal }: CommandOptions,
): Promise<LoadView['clients']> {
  showProgress('Measuring the load for about 10 s…');
  let startMs: number | undefined;
  let isListed = false;
  for (;;) {
    const { clients, toMs, blind } = await api.get('GET /api/load', { all: 'true' });
    startMs ??= toMs;
    if (clients !== null && clients.readAtMs >= startMs && clients.overMs <= LOAD.spanMaxMs) return clients;
    const isLate = toMs - startMs > LOAD.giveUpMs;
    const unanswered = blind.filter(({ word }) => word === 'cons');
    if (isLate || (unanswered.length > 0 && !isListed)) {
      const list = await readSessions(api, { limit: 1 });
      isListed = list.counts.withAddress > 0;
      if (isLate || !isListed)
        throw new StartError(['The load could not be measured.', ...blindNotes(list, unanswered)].join(' '));
    }
    await delay(LOAD.pollMs, undefined, { signal });
  }
}

function rowOf(list: SessionPage, session: SessionView, perSecond: number | null) {
  const { id, alias, address, lastAddress, member, establishedMs, timeoutMs, ephemeralCount, holds, own } =
    session;
  return {
    session: id ?? alias,
    address: address ?? lastAddress ?? null,
    member: member === null ? null : memberName(list, member),
    connectedAt: establishedMs === null ? null : timeOf(establishedMs),
    timeoutMs,
    ephemerals: ephemeralCount,
    owns: holds ?? null,
    requestsPerSecond: perSecond === null ? null : Math.round(perSecond * 10) / 10,
    isOwn: own,
    isDisconnected: session.isDisconnected === true,
    isLate: list.timeoutsCount && isSessionLate(session, list.readAtMs),
  };
}

function noteOf({ isOwn, isDisconnected, isLate }: ClientRow): Cell {
  if (isLate || isDisconnected) return { text: t(isDisconnected ? 'disconnected' : 'late'), style: 'yellow' };
  return isOwn ? { text: t('own'), style: 'dim' } : '';
}

function printRows(terminal: Terminal, rows: readonly ClientRow[], hasLoad: boolean, nowMs: number): void {
  const columns: Record<string, (row: ClientRow) => Cell | null> = {
    SESSION: ({ session }) => session,
    ADDRESS: ({ address }) => address,
    MEMBER: ({ member }) => member,
    ...(hasLoad
      ? { 'REQUESTS/S': ({ requestsPerSecond: rate }: ClientRow) => rate?.toFixed(1) ?? null }
      : { AGE: ({ connectedAt }: ClientRow) => connectedAt && spanText(nowMs - Date.parse(connectedAt), t) }),
    OWNS: ({ owns, ephemerals }) => {
      if (owns === null) return ephemerals === null ? null : '';
      return ephemerals !== null && ephemerals > 1 ? `${owns} +${count(ephemerals - 1)}` : owns;
    },
    NOTE: noteOf,
  };
  terminal.printTable(
    Object.keys(columns),
    rows.map((row) => Object.values(columns).map((cellOf) => cellOf(row) ?? '?')),
  );
}
