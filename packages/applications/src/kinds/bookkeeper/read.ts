import { createLocalizer } from '@vivarium/base';
import { joinPath } from '@vivarium/jute';
import type { Backlog, Leadership, Model, OwnProblem, Process } from '../../model/model.ts';
import {
  type Child,
  childrenOf,
  countBelow,
  goneProcess,
  holderIn,
  leadershipAt,
  namesBelow,
  processAt,
  textIn,
} from '../../model/reading.ts';
import { firstInLine } from '../../model/recipes.ts';
import { MANY_NAMES, type ReadMiss, type SampledNode, type TreeSample } from '../../model/tree-sample.ts';
import { LIST_UNDER_REPLICATED } from './commands.ts';
import { en } from './en.ts';
import { zh } from './zh.ts';

const localize = createLocalizer({ en, zh });

/** A restart of a bookie may take this long, ms. */
const RESTART_MS = 300_000;
/** Under-replicated ledgers beyond this many are counted, but not read. */
const SAMPLED_MAX = 20;

interface Bookies extends Omit<Model, 'facts'> {
  readonly writable: number | null;
  readonly readOnly: number | null;
}

export async function readLedgerStore(root: string, tree: TreeSample): Promise<Model> {
  const { writable, readOnly, ...model } = await readBookies(root, tree, false);
  return { ...model, facts: { kind: 'bookkeeper', bookies: writable, readOnly } };
}

/**
 * Reads the cluster below the root of the ledgers. A bookie owns an ephemeral znode in `available`, or in
 * `available/readonly` while it accepts no writes. Its cookie stays when it stops.
 * @param hasWriters whether clients are known to run, so that they need a bookie even if all are gone
 */
export async function readBookies(root: string, tree: TreeSample, hasWriters: boolean): Promise<Bookies> {
  const [available, recovery] = [joinPath(root, 'available'), joinPath(root, 'underreplication')];
  const [listed, readOnly, cookies, disabled, election, backlog] = await Promise.all([
    childrenOf(tree, available),
    childrenOf(tree, `${available}/readonly`),
    namesBelow(tree, joinPath(root, 'cookies')),
    tree.node(`${recovery}/disable`),
    auditorAt(recovery, tree),
    underReplicated(`${recovery}/ledgers`, tree),
  ]);
  // A bookie that becomes read-only is in both lists for a moment.
  const writable = listed?.filter(
    ({ name }) => name !== 'readonly' && !readOnly?.some((each) => each.name === name),
  );
  const bookie = (mode: 'writable' | 'readOnly') => (child: Child) => ({
    ...processAt(child, 'bookie', child.name),
    cells: { mode: localize((t) => t[mode]) },
  });
  const live = writable &&
    readOnly && [...writable.map(bookie('writable')), ...readOnly.map(bookie('readOnly'))];
  const gone = (live ? (cookies ?? []) : [])
    .filter((id) => !live?.some(({ name }) => name === id))
    .map((id) => goneProcess(`${joinPath(root, 'cookies')}/${id}`, 'bookie', id));
  const isAudited = election?.holder.is === 'held';
  const isRunning = hasWriters || isAudited || (live?.length ?? 0) > 0;
  const isOff = typeof disabled !== 'string';
  const problems: OwnProblem[] = [];
  if (isRunning && live && writable?.length === 0) {
    const texts = localize((t) => t.noWritable(readOnly?.length ?? 0));
    problems.push({ key: 'no-writable-bookie', level: 'now', path: available, texts });
  } else if (isRunning && !backlog?.waiting)
    problems.push(...gone.map((each) => bookieDown(each, isAudited && !isOff && backlog?.waiting === 0)));
  return {
    writable: writable?.length ?? null,
    readOnly: readOnly?.length ?? null,
    processes: live ? [...live, ...gone] : null,
    leaders: election
      ? [{ ...election, level: gone.length > 0 || backlog?.waiting ? 'soon' : 'advice' }]
      : [],
    backlogs: backlog ? [backlog] : [],
    failoverOff: isOff ? `${recovery}/disable` : undefined,
    // No bookie has ever started.
    isAtRest: cookies?.length === 0,
    problems,
  };
}

/** If recovery runs and has nothing to do, the bookie was probably retired without being decommissioned. */
function bookieDown({ name, path }: Process, isRecovered: boolean): OwnProblem {
  return {
    key: `bookie-down ${name}`,
    level: isRecovered ? 'advice' : 'soon',
    path,
    texts: localize((t) => t.bookieDown(name, isRecovered)),
    copy: LIST_UNDER_REPLICATED,
    pendingMs: RESTART_MS,
  };
}

const fieldsIn = (node: SampledNode | ReadMiss, field: string): string[] =>
  [...(textIn(node) ?? '').matchAll(new RegExp(`^${field}: "?([^"\\n]+)"?$`, 'gm'))].map(
    ([, text = '']) => text,
  );

/** The lowest vote is the auditor (ZkLedgerAuditorManager.java). Returns null if automatic recovery has never run. */
async function auditorAt(recovery: string, tree: TreeSample): Promise<Leadership | null> {
  // Pulsar's metadata driver has a lock instead, whose value is a JSON string.
  const nameIn = (node: SampledNode) => textIn(node)?.replaceAll('"', '') || null;
  const lock = await leadershipAt(tree, `${recovery}/leader`, 'auditor', nameIn);
  if (lock.holder.is !== 'vacant') return lock;
  const path = `${recovery}/auditorelection`;
  const votes = await tree.names(path, MANY_NAMES);
  if (votes === 'absent') return null;
  const node = await firstInLine(tree, path, votes);
  const holder = holderIn(node, (vote) => fieldsIn(vote, 'bookieId')[0] ?? null);
  return { role: 'auditor', path, holder, sinceMs: typeof node === 'string' ? null : node.createdMs };
}

/**
 * Counts the marks of ZkLedgerUnderreplicationManager.java. The four names above a mark are the ledger's id in hex, so
 * each folder on the fourth level holds one mark. It is removed with the mark, unless the worker stops in between.
 */
async function underReplicated(path: string, tree: TreeSample): Promise<Backlog | null> {
  if ((await tree.node(path)) === 'absent') return null;
  const unknown: Backlog = { name: 'underreplication', path, waiting: null, oldestMs: null, limit: 1 };
  let folders = [path];
  for (let level = 0; level < 3; level += 1) {
    const below = await Promise.all(folders.map((folder) => pathsBelow(folder, tree)));
    if (below.includes(null)) return unknown;
    folders = below.flatMap((paths) => paths ?? []);
  }
  const counts = await Promise.all(folders.map((folder) => countBelow(tree, folder)));
  if (counts.includes(null)) return unknown;
  const total = counts.reduce<number>((sum, count) => sum + (count ?? 0), 0);
  const sample: string[] = [];
  for (const folder of folders)
    if (sample.length < SAMPLED_MAX)
      sample.push(...((await pathsBelow(folder, tree))?.slice(0, SAMPLED_MAX - sample.length) ?? []));
  const read = await Promise.all(sample.map((folder) => childrenOf(tree, folder)));
  const marks = read.flatMap((children) => children ?? []).map(({ node }) => node);
  const empty = read.filter((children) => children?.length === 0).length;
  if (marks.length === 0 && sample.length > 0 && empty < total) return unknown;
  const times = marks.flatMap((node) => (node === 'unknown' ? [] : [node.createdMs]));
  const bookies = [...new Set(marks.flatMap((node) => fieldsIn(node, 'replica')))];
  return {
    ...unknown,
    waiting: total - empty,
    oldestMs: times.length === 0 ? null : Math.min(...times),
    cells: { bookies: bookies.length === 0 ? null : bookies.slice(0, 5).join(', ') },
  };
}

async function pathsBelow(path: string, tree: TreeSample): Promise<string[] | null> {
  return (await namesBelow(tree, path))?.map((name) => `${path}/${name}`) ?? null;
}
