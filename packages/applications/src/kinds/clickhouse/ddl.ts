import type { Backlog } from '../../model/model.ts';
import type { ModelTree, PartReader } from '../../model/model-tree.ts';
import { decoded, namesBelow, textIn } from '../../model/reading.ts';

const STUCK_MS = 3_600_000;
const BATCH = 20;
/** The query comes first and can hold any text, but its line breaks are escaped. */
const HOSTS = /^hosts: \[(.*)\]$/m;

/** Returns a statement without its query, which may contain passwords. */
export const onlyHosts = (statement: string): string => HOSTS.exec(statement)?.[0] ?? '';

/** An ON CLUSTER statement. DDLWorker.cpp writes a child of `finished` for each host, also after an error. */
interface Statement {
  readonly createdMs: number;
  readonly finished: readonly string[];
  readonly running: readonly string[];
  /** The hosts that have not finished it; null if they are unknown. */
  readonly pending: readonly string[] | null;
}

const STATEMENT: PartReader<Statement> = {
  async read(path, tree) {
    const [node, finished] = await Promise.all([tree.node(path), namesBelow(tree, `${path}/finished`)]);
    const nothing = { createdMs: 0, finished: [], running: [], pending: node === 'absent' ? [] : null };
    const hosts = HOSTS.exec(textIn(node) ?? '')?.[1];
    if (typeof node === 'string' || finished === null || hosts === undefined) return nothing;
    const pending = [...hosts.matchAll(/'([^']+)'/g)]
      .map(([, host = '']) => host)
      .filter((host) => !finished.includes(host));
    const running = pending.length === 0 ? [] : ((await namesBelow(tree, `${path}/active`)) ?? []);
    return { createdMs: node.createdMs, finished, running, pending };
  },
};

/**
 * Returns a backlog for each host that has not run the newest statements. A host runs them in order, so the search goes
 * back only as far as somebody is behind. Statements before one that a host has finished were skipped, and do not wait.
 */
export async function readDdl(path: string, tree: ModelTree): Promise<Backlog[]> {
  const unknown = [{ name: 'DDL', path, waiting: null, mayBeUnknown: true, oldestMs: null }];
  const names = (await namesBelow(tree, path))?.filter((name) => name.startsWith('query-')).reverse();
  if (names === undefined) return unknown;
  const caughtUp = new Set<string>();
  const backlogs = new Map<string, Backlog>();
  let isBehind = true;
  let isKnown = true;
  for (let from = 0; from < names.length && isBehind; from += BATCH) {
    const paths = names.slice(from, from + BATCH).map((name) => `${path}/${name}`);
    isBehind = false;
    for (const [at, statement] of (await tree.parts(STATEMENT, paths)).entries()) {
      isKnown &&= statement !== null && statement.pending !== null;
      if (statement === null) continue;
      for (const host of statement.finished) caughtUp.add(host);
      for (const host of statement.pending?.filter((each) => !caughtUp.has(each)) ?? []) {
        isBehind = true;
        backlogs.set(host, {
          name: `DDL: ${decoded(host)}`,
          path: paths[at] as string,
          waiting: (backlogs.get(host)?.waiting ?? 0) + 1,
          oldestMs: statement.createdMs,
          // A statement that is running, such as OPTIMIZE, may take any time.
          ...(statement.running.includes(host) ? {} : { ageLimitMs: STUCK_MS }),
          cells: { host: decoded(host) },
        });
      }
    }
  }
  if (backlogs.size > 0) return [...backlogs.values()];
  return isKnown ? (names.length === 0 ? [] : [{ name: 'DDL', path, waiting: 0, oldestMs: null }]) : unknown;
}
