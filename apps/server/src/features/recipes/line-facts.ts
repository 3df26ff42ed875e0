import { inLine as byNumber } from '@vivarium/applications';
import { accessOf, type LineName } from '@vivarium/base';
import {
  type ElectionFacts,
  type LockFacts,
  RECIPE_ROWS_MAX,
  type RecipeParticipant,
} from '@vivarium/contract';
import { hex64, joinPath, type Stat } from '@vivarium/jute';
import { isSession } from '../../tree/node-kind.ts';
import { holdStartOf } from './hold-start.ts';
import { type NodeFacts, shownValue } from './node-facts.ts';
import type { RecipeMemory } from './recipe-memory.ts';
import type { LeadershipEndLookup } from './reign-end.ts';

/** A participant in a lock or an election, as parsed from its znode name. It may be a holder or still waiting. */
export interface InLine extends LineName {
  readonly access: 'read' | 'write' | null;
}

/**
 * Returns the sequential children, sorted by sequence number. `access` is null for all of them unless at least one
 * child is a reader, which indicates a read-write lock.
 */
export function inLine(names: readonly string[]): InLine[] {
  const line = byNumber(names.map((name) => ({ name })));
  const isReadWrite = line.some((name) => accessOf(name) === 'read');
  return line.map((name) => ({ ...name, access: isReadWrite ? accessOf(name) : null }));
}

/**
 * Returns how many participants at the front of the queue hold the lock. That is one writer (or exclusive holder), or
 * all readers before the first writer.
 */
export function holdersOf(line: readonly InLine[]): number {
  if (line.length === 0) return 0;
  const writer = line.findIndex(({ access }) => access !== 'read');
  if (writer === 0) return 1;
  return writer < 0 ? line.length : writer;
}

/**
 * Returns the participant that `line[at]` waits for. A reader waits for the nearest writer ahead of it; any other
 * participant waits for the one directly ahead.
 */
export function waitsFor(line: readonly InLine[], index: number): InLine | null {
  if (line[index]?.access !== 'read') return line[index - 1] ?? null;
  return line.slice(0, index).findLast(({ access }) => access === 'write') ?? null;
}

/** Returns the alias of a session, which the page shows instead of the secret session id. */
export type SessionAliasLookup = (owner: bigint) => string;

interface LineRead {
  readonly path: string;
  /** Stat of the parent, read with the names; null if a participant has been deleted since. */
  readonly parent: Stat | null;
  readonly line: readonly InLine[];
  /** Znodes of the participants, by name. Includes only those to be listed. */
  readonly nodes: ReadonlyMap<string, NodeFacts>;
  readonly nowMs: number;
  readonly aliasOf: SessionAliasLookup;
}

export function lockFacts(read: LineRead, memory: RecipeMemory): LockFacts {
  const { line } = read;
  const held = holdersOf(line);
  const everyone = participants(read, held, memory);
  const rest = line.slice(held);
  return {
    kind: 'lock',
    isReadWrite: line.some(({ access }) => access !== null),
    holders: everyone.filter(({ watches }) => watches === null),
    waiters: everyone.filter(({ watches }) => watches !== null),
    next: rest.slice(0, holdersOf(rest)).map(({ name }) => name),
    herds: sharedWatchTargets(read),
    total: line.length,
    waiting: rest.length,
  };
}

/** Returns the writers whose deletion wakes several readers, counted over the whole line. */
function sharedWatchTargets({ path, line }: LineRead): LockFacts['herds'] {
  const targets: LockFacts['herds'] = [];
  let current: LockFacts['herds'][number] | undefined;
  for (const { name, access } of line) {
    if (access !== 'read') {
      current = { path: joinPath(path, name), waiters: 0 };
      targets.push(current);
    } else if (current !== undefined) current.waiters += 1;
  }
  return targets.filter(({ waiters }) => waiters > 1).slice(0, RECIPE_ROWS_MAX);
}

export function electionFacts(
  read: LineRead,
  memory: RecipeMemory,
  endOf: LeadershipEndLookup,
): ElectionFacts {
  const [leader = null, ...candidates] = participants(read, Math.min(1, read.line.length), memory);
  const reign =
    leader === null
      ? null
      : {
          name: leader.name,
          path: leader.path,
          text: leader.text,
          ...(leader.isMasked && { isMasked: leader.isMasked }),
          session: leader.session,
          token: leader.token,
          fromMs: leader.heldSinceMs ?? read.nowMs,
          fromKind: leader.heldSinceKind ?? 'atLeast',
        };
  return {
    kind: 'election',
    leader,
    candidates,
    total: read.line.length,
    lineage: memory.reign(reign, read.nowMs, endOf),
    observedSinceMs: memory.sinceMs,
  };
}

/** Returns the participants to show. Skips a participant whose znode was deleted after the `getChildren` call. */
function participants(
  { path, parent, line, nodes, nowMs, aliasOf }: LineRead,
  held: number,
  memory: RecipeMemory,
): RecipeParticipant[] {
  const since = memory.holding(
    line.slice(0, held).map(({ name }) => name),
    nowMs,
  );
  const siblings = [...nodes.values()].map(({ stat }) => stat);
  const result: RecipeParticipant[] = [];
  for (const [index, { name, number, access }] of line.entries()) {
    const node = nodes.get(name);
    if (node === undefined) continue;
    const { stat } = node;
    const holds = index < held;
    const ahead = holds ? null : waitsFor(line, index);
    const observed = since.get(name);
    const start = observed && holdStartOf(observed, { number, position: index, stat }, parent, siblings);
    if (start !== undefined) memory.narrow(name, start);
    result.push({
      name,
      path: node.path,
      number,
      session: isSession(stat.ephemeralOwner) ? aliasOf(stat.ephemeralOwner) : null,
      sinceMs: stat.ctime,
      heldSinceMs: start?.sinceMs ?? null,
      heldSinceKind: start?.kind ?? null,
      token: hex64(stat.czxid),
      access,
      watches: ahead === null ? null : joinPath(path, ahead.name),
      watchesHow: ahead === null ? null : 'inferred',
      ...shownValue(node),
    });
  }
  return result;
}
