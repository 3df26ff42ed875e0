import { createLocalizer } from '@vivarium/base';
import { joinPath } from '@vivarium/jute';
import type { Model, OwnProblem, Process, Unit } from '../../model/model.ts';
import type { ModelTree, PartReader } from '../../model/model-tree.ts';
import { goneProcess, namesBelow } from '../../model/reading.ts';
import { livesOf, type ProcessStates } from '../../model/unit-status.ts';
import { SHOW_LOST } from './commands.ts';
import { readDdl } from './ddl.ts';
import { en } from './en.ts';
import {
  DEPTH_MAX,
  OTHER_PLACE,
  otherFolders,
  PLACE,
  shardPathOf,
  type Table,
  type TableLocation,
} from './tables.ts';
import { zh } from './zh.ts';

const localize = createLocalizer({ en, zh });

/** Siblings that are listed before the search descends, so that a small budget reaches the first tables. */
const BATCH = 100;
/** A few tables without an active replica may be detached. This many show that the servers are gone. */
const TABLES_TO_PROVE = 20;
/** A dropped table keeps its znodes for 480 s (`database_atomic_delay_before_drop_table_sec`). */
const DROP_MS = 540_000;

interface Folder {
  readonly path: string;
  /** Share of all tables that would be below this znode if siblings had equally many. */
  readonly share: number;
}

interface Search {
  readonly reader: PartReader<TableLocation>;
  readonly tables: Table[];
  readonly unread: Folder[];
}

export async function readClickHouse(root: string, tree: ModelTree): Promise<Model> {
  const ddl = await readDdl(joinPath(root, 'task_queue/ddl'), tree);
  const search: Search = { reader: PLACE, tables: [], unread: [] };
  await descend([{ path: joinPath(root, 'tables'), share: 1 }], 0, tree, search);
  const others = otherFolders(root, (await namesBelow(tree, root)) ?? []).map((path) => ({ path, share: 0 }));
  await descend(others, 0, tree, { ...search, reader: OTHER_PLACE });
  const { tables, unread } = search;
  const isPartial = unread.length > 0;
  const replicas = tables.flatMap((table) => table.replicas ?? []);
  const isKnown =
    !(isPartial && tables.length === 0) &&
    tables.every((table) => table.replicas !== null) &&
    replicas.every(({ state }) => state !== 'unknown');
  const processes = serversOf(tables, (isKnown && !isPartial) || tables.length >= TABLES_TO_PROVE);
  const searched = 1 - unread.reduce((sum, { share }) => sum + share, 0);
  const estimate = tables.length > 0 ? Math.round(Number((tables.length / searched).toPrecision(2))) : null;
  return {
    facts: {
      kind: 'clickhouse',
      servers: isKnown ? new Set(processes.flatMap(({ sessions }) => sessions)).size : null,
      tables: tables.length,
      tablesEstimate: isPartial && Number.isSafeInteger(estimate) ? estimate : null,
      replicas: replicas.length,
      inactive: isKnown ? replicas.filter(({ state }) => state === 'down').length : null,
      isPartial,
    },
    processes: processes.length === 0 && !isKnown ? null : processes,
    units: [...awaitingDrops(tables, livesOf({ processes })), ...unread.map(unknownUnit)],
    backlogs: [...tables.flatMap(({ backlogs }) => backlogs), ...ddl],
    // Servers show themselves only through their tables.
    isAtRest: isKnown && !isPartial && replicas.length === 0,
    problems: lostParts(tables),
  };
}

async function descend(
  folders: readonly Folder[],
  depth: number,
  tree: ModelTree,
  search: Search,
): Promise<void> {
  for (let from = 0; from < folders.length; from += BATCH) {
    const batch = folders.slice(from, from + BATCH);
    const places = await tree.parts(
      search.reader,
      batch.map(({ path }) => path),
    );
    const below: Folder[] = [];
    for (const [at, folder] of batch.entries()) {
      const place = places[at] ?? { folders: null };
      if ('table' in place) search.tables.push(place.table);
      else if (place.folders === null || depth > DEPTH_MAX) search.unread.push(folder);
      else
        for (const name of place.folders)
          below.push({ path: `${folder.path}/${name}`, share: folder.share / place.folders.length });
    }
    await descend(below, depth + 1, tree, search);
  }
}

/** If replicas are inactive although their servers serve other tables, the table may have been dropped. */
function awaitingDrops(tables: readonly Table[], lives: ProcessStates): Unit[] {
  const active = tables.flatMap(({ server }) => (server?.active ? server : []));
  const names = new Set(active.map(({ name }) => name));
  const addresses = new Set(active.map(({ address }) => address));
  return tables.map(({ unit, server }) => {
    // Shards may give their replicas the same names.
    const isNamesake = server !== null && names.has(server.name) && !addresses.has(server.address);
    const down = unit.copies.filter(({ state }) => state === 'down');
    const mayBeDropped = down.length > 0 && down.every(({ process }) => lives?.get(process) === 'live');
    return mayBeDropped && !isNamesake ? { ...unit, pendingMs: DROP_MS } : unit;
  });
}

function unknownUnit({ path }: Folder): Unit {
  return { name: shardPathOf(path), path, needs: 'unknown', copies: [] };
}

/**
 * Returns a server for each name of a replica. It is live if it owns `is_active` in any table
 * (ReplicatedMergeTreeRestartingThread.cpp). Shards may use the same names, so one name can have several sessions.
 */
function serversOf(tables: readonly Table[], isProven: boolean): Process[] {
  const servers = new Map<string, Process>();
  for (const { unit, replicas } of tables)
    for (const { name, state, active } of replicas ?? []) {
      const known = servers.get(name);
      if (known?.state === 'live') {
        if (active?.session != null && !known.sessions.includes(active.session))
          servers.set(name, { ...known, sessions: [...known.sessions, active.session] });
        continue;
      }
      const gone = goneProcess(`${unit.path}/replicas/${name}`, 'replica', name);
      if (active !== null) {
        const sessions = active.session === null ? [] : [active.session];
        const path = `${gone.path}/is_active`;
        servers.set(name, { ...gone, state: 'live', path, sessions, sinceMs: active.createdMs });
      } else if (state === 'unknown') servers.set(name, { ...gone, state });
      else if (known === undefined) servers.set(name, gone);
    }
  const all = [...servers.values()];
  if (isProven || all.some(({ state }) => state === 'live')) return all;
  return all.map((server) => ({ ...server, state: 'unknown' }));
}

/** The counter is never reset, so this is advice and no alarm. */
function lostParts(tables: readonly Table[]): OwnProblem[] {
  const hit = tables.filter((table) => table.lostParts > 0);
  if (hit[0] === undefined) return [];
  const parts = hit.reduce((sum, table) => sum + table.lostParts, 0);
  const names = [...new Set(hit.map(({ unit }) => unit.name))];
  const path = `${hit[0].unit.path}/lost_part_count`;
  return [
    {
      key: 'lost-parts',
      level: 'advice',
      path,
      texts: localize((t) => t.lostParts(parts, names)),
      copy: SHOW_LOST,
    },
  ];
}
