import { holdTimeText, plural, RECIPE_EN, SPAN_EN, spanText, translate } from '@vivarium/base';
import {
  type FoundLocks,
  type RecipeParticipant,
  type RecipeView,
  type SessionView,
  waitersBehindOwnLock,
} from '@vivarium/contract';
import { StartError } from '@vivarium/host';
import { FaultError } from '@vivarium/server';
import { type CommandApi, inTerminal, withApi } from '../../client/command-api.ts';
import { blindNotes, readSessions } from '../../client/session-list.ts';
import { untilStopped } from '../../client/until-stopped.ts';
import type { Input } from '../../flags/command.ts';
import { znodePath } from '../../flags/flag.ts';
import { targetOf } from '../../flags/target-flags.ts';
import { UsageError } from '../../flags/usage-error.ts';
import type { Cell } from '../../terminal/table.ts';
import type { Terminal } from '../../terminal/terminal.ts';
import { timeOf } from '../../terminal/time.ts';
import type { FLAGS } from './command.ts';

const PARTIAL = 3;
/** The session list returns this many sessions by name. For more, all are needed. */
const NAMED_MAX = 20;

const t = translate({ ...RECIPE_EN, ...SPAN_EN });

/** A lock or an election as `--json` prints it. */
type LockRow = ReturnType<typeof rowOf>;
type Participant = ReturnType<typeof participantOf>;

export async function run({ flags, operands }: Input<typeof FLAGS>, terminal: Terminal): Promise<number> {
  const [operand = '/', ...more] = operands;
  if (more.length > 0) throw new UsageError('specify at most one PATH');
  const path = znodePath('PATH', operand);
  const options = inTerminal(await targetOf(flags, terminal), terminal);
  const { found, locks, notes } = await withApi({ ...options, access: 'read' }, (api) => {
    options.showProgress('Searching…');
    return untilStopped(readLocks(api, path, flags.all === true), options.signal);
  });
  const { atMs, looked, denied } = found;
  const unlisted = locks.reduce((sum, lock) => sum + lock.unlisted, 0);
  const isPartial = found.isPartial || denied > 0 || unlisted > 0;
  if (found.isPartial)
    notes.push(
      `The search was partial. ${t('found.looked', { n: looked })}. To search further, specify a deeper PATH or add --all.`,
    );
  if (denied > 0)
    notes.push(
      `The search was partial: ${plural(denied, 'subtree is', 'subtrees are')} not readable with these credentials.`,
    );
  if (unlisted > 0)
    notes.push(
      `${plural(unlisted, 'participant is', 'participants are')} not listed. To list all, add --all.`,
    );
  if (flags.json) terminal.printJson({ time: timeOf(atMs), path, isPartial, scanned: looked, notes, locks });
  else {
    if (locks.length > 0)
      terminal.printTable(
        ['PATH', 'STATE', 'NAME', 'SESSION', 'ADDRESS'],
        locks.flatMap((lock) => cellsOf(lock, atMs)),
      );
    else
      terminal.print(
        `No locks or elections were found ${isPartial ? t('heading.partial') : `at or below ${path}`}.`,
      );
    for (const note of notes) terminal.notify(note);
  }
  return isPartial ? PARTIAL : 0;
}

async function readLocks(api: CommandApi, path: string, isAll: boolean) {
  const found: FoundLocks = await api
    .get('GET /api/locks', isAll ? { path, all: 'true' } : { path })
    .catch((error) => {
      throw error instanceof FaultError && error.fault.code === 'NONODE'
        ? new StartError(`${path} does not exist`)
        : error;
    });
  const recipes = found.recipes.toSorted((a, b) => (a.path < b.path ? -1 : 1));
  const participants = recipes.map(lineOf).flatMap(({ holders, waiters }) => [...holders, ...waiters]);
  const also = [...new Set(participants.flatMap(({ session }) => session ?? []))];
  const list =
    also.length === 0 ? null : await readSessions(api, also.length > NAMED_MAX ? {} : { also, limit: 1 });
  const sessions = new Map(
    [...(list?.named ?? []), ...(list?.matches?.sessions ?? [])].map((each) => [each.alias, each]),
  );
  const lacksAddress = also.some((alias) => !sessions.get(alias)?.address);
  const notes =
    list !== null && lacksAddress
      ? blindNotes(
          list,
          list.blind.filter(({ word }) => word === 'cons'),
        )
      : [];
  if (notes.length > 0) notes.unshift('Some addresses are unknown.');
  const describe = (each: RecipeParticipant): Participant =>
    participantOf(each, sessions.get(each.session ?? ''), api.isSecret(each.path));
  return { found, notes, locks: recipes.map((recipe) => rowOf(recipe, describe)) };
}

function lineOf({ facts }: RecipeView) {
  if (facts.kind === 'election')
    return { holders: facts.leader ? [facts.leader] : [], waiters: facts.candidates, total: facts.total };
  return facts.kind === 'lock' ? facts : { holders: [], waiters: [], total: 0 };
}

function rowOf(recipe: RecipeView, describe: (each: RecipeParticipant) => Participant) {
  const { path, facts, confidence } = recipe;
  const { holders, waiters, total } = lineOf(recipe);
  return {
    path,
    kind: facts.kind,
    confidence,
    isBehindOwnLock: facts.kind === 'lock' && waitersBehindOwnLock(facts).length > 0,
    holders: holders.map(describe),
    waiters: waiters.map(describe),
    unlisted: total - holders.length - waiters.length,
  };
}

function participantOf(each: RecipeParticipant, session: SessionView | undefined, isSecret: boolean) {
  const { name, text, access, sinceMs, heldSinceMs, heldSinceKind } = each;
  return {
    znode: name,
    value: isSecret ? null : text,
    access,
    session: session?.id ?? each.session,
    address: session?.address ?? null,
    joinedAt: timeOf(sinceMs),
    heldSince: heldSinceMs === null ? null : timeOf(heldSinceMs),
    isHeldSinceExact: heldSinceKind === 'seen',
  };
}

function cellsOf(lock: LockRow, nowMs: number): Cell[][] {
  const { path, kind, confidence, holders, waiters, unlisted, isBehindOwnLock } = lock;
  const stateOf = ({ joinedAt, heldSince, isHeldSinceExact, access }: Participant): Cell => {
    const suffix = access === null ? '' : ` (${access})`;
    if (heldSince === null)
      return t('state.waits', { age: spanText(nowMs - Date.parse(joinedAt), t) }) + suffix;
    const age = holdTimeText(
      Date.parse(isHeldSinceExact ? heldSince : joinedAt),
      Date.parse(heldSince),
      nowMs,
      t,
    );
    return { text: t(kind === 'lock' ? 'state.holds' : 'state.leads', { age }) + suffix, style: 'green' };
  };
  const rows = [...holders, ...waiters].map((each) => [
    stateOf(each),
    each.value ?? each.znode,
    each.session ?? t('noSession'),
    each.address ?? '?',
  ]);
  if (rows.length === 0) rows.push([kind === 'lock' ? 'not held' : 'no leader']);
  if (unlisted > 0) rows.push([t('more', { n: unlisted })]);
  if (isBehindOwnLock) rows.push([{ text: t('ownLock.short'), style: 'yellow' }]);
  // Each row has the path, so that grep finds the whole lock.
  return rows.map((row) => [confidence === 'possible' ? `${path} (possible ${kind})` : path, ...row]);
}
