import { createLocalizer } from '@vivarium/base';
import { joinPath } from '@vivarium/jute';
import { latin1 } from '@vivarium/values';
import type { Model, OwnProblem, Process, Unit } from '../../model/model.ts';
import type { ModelTree, PartReader } from '../../model/model-tree.ts';
import {
  type Child,
  childrenOf,
  holderIn,
  namesBelow,
  processAt,
  UTF8,
  viewOf,
} from '../../model/reading.ts';
import { inLine } from '../../model/recipes.ts';
import type { ReadMiss, SampledNode, TreeSample } from '../../model/tree-sample.ts';
import { checkpointsOf } from './commands.ts';
import { enTexts } from './en.ts';
import { zhTexts } from './zh.ts';

const localize = createLocalizer({ en: enTexts, zh: zhTexts });

/** Checkpoints in a row that must have been started without one completing. Savepoints use up ids too. */
const FAILED_CHECKPOINTS = 10;
const FAILING_PENDING_MS = 300_000;

/** The paths of one generation of Flink, relative to the root. */
interface Layout {
  readonly latch: string;
  readonly address: string;
  jobMasters(job: string): readonly string[];
  checkpoints(job: string): string;
  counter(job: string): string;
}

const CURRENT: Layout = {
  latch: 'leader/latch',
  address: 'leader/rest_server/connection_info',
  jobMasters: (job) => [`leader/job-${job}/connection_info`, `leader/${job}/connection_info`],
  checkpoints: (job) => `jobs/${job}/checkpoints`,
  counter: (job) => `jobs/${job}/checkpoint_id_counter`,
};

/** By ZooKeeperHaServices.java. Before Flink 1.15, each component had an election of its own. */
const FLINK_1_14: Layout = {
  ...CURRENT,
  latch: 'leader/rest_server/latch',
  jobMasters: (job) => [`jobs/${job}/leader/connection_info`, `leader/${job}/connection_info`],
};

const UP_TO_1_13: Layout = {
  latch: 'leaderlatch/rest_server_lock',
  address: 'leader/rest_server_lock',
  jobMasters: (job) => [`leader/${job}/job_manager_lock`],
  checkpoints: (job) => `checkpoints/${job}`,
  counter: (job) => `checkpoint-counter/${job}`,
};

/** Reads a submitted job: the file that holds it, and whether a JobManager has locked it. */
const PLAN: PartReader<{ readonly file: string | null; readonly isLocked: boolean }> = {
  async read(path, tree) {
    const [node, locks] = await Promise.all([tree.node(path), tree.node(joinPath(path, 'locks'))]);
    // Before Flink 1.15, the locks were the znode's own children.
    const parent = locks === 'absent' ? node : locks;
    return { file: fileIn(node), isLocked: typeof parent !== 'string' && parent.childCount > 0 };
  },
};

/** Reads the newest completed checkpoint. Its znode is named after its id. */
const CHECKPOINTS: PartReader<{ readonly id: number | null; readonly atMs: number | null }> = {
  agedBy: /^\/[^/]+$/,
  async read(path, tree) {
    const name = (await namesBelow(tree, path))?.findLast((each) => /^\d+$/.test(each));
    const node = name === undefined ? 'absent' : await tree.node(joinPath(path, name));
    return {
      id: name === undefined ? null : Number(name),
      atMs: typeof node === 'string' ? null : node.createdMs,
    };
  },
};

/** Reads the id of the next checkpoint, a 32-bit number (ZooKeeperCheckpointIDCounter.java). */
const COUNTER: PartReader<{ readonly next: number | null }> = {
  async read(path, tree) {
    const node = await tree.node(path);
    const data = typeof node === 'string' ? null : node.data;
    return { next: data?.length === 4 ? viewOf(data).getInt32(0) : null };
  },
};

export async function readFlink(root: string, tree: ModelTree): Promise<Model> {
  const { layout, line } = await findElection(root, tree);
  const path = joinPath(root, layout.address);
  const address = await tree.node(path);
  const leader = holderIn(address, addressIn);
  const name = leader.is === 'held' ? leader.by : '';
  const restUrl = typeof address === 'string' || name === '' ? null : restUrlIn(address);
  const active = address === 'absent' ? [] : [processAt({ path, node: address }, 'jobManager', name)];
  // A standby publishes no address, so it has no name; several are told apart by their place in line.
  const standbys = (line ?? [])
    .filter(({ node }) => node === 'unknown' || node.session !== active[0]?.sessions[0])
    .map(
      (child, index): Process => processAt(child, 'standbyJobManager', index === 0 ? '' : `#${index + 1}`),
    );
  // After an upgrade to Flink 2, the jobs in the older folder are ignored.
  const isFlink2 = (await tree.node(joinPath(root, 'execution-plans'))) !== 'absent';
  const folder = joinPath(root, isFlink2 ? 'execution-plans' : 'jobgraphs');
  const ids = await namesBelow(tree, folder);
  const { units, problems } = await readJobs(
    { root, folder, layout, leader: name, restUrl },
    ids ?? [],
    tree,
  );
  const isAtRest = ids?.length === 0;
  const level = isAtRest && line?.length === 0 ? null : 'now';
  const sinceMs = typeof address === 'string' ? null : address.createdMs;
  return {
    facts: { kind: 'flink', jobManagers: line?.length ?? null, leader, jobs: ids?.length ?? null },
    processes: line === null || address === 'unknown' ? null : [...active, ...standbys],
    leaders: [{ role: 'leader', path, holder: leader, sinceMs, level }],
    units,
    isAtRest,
    problems,
  };
}

/** Returns the layout whose election has candidates. An upgrade leaves the empty znodes of the older one behind. */
async function findElection(
  root: string,
  tree: TreeSample,
): Promise<{ layout: Layout; line: Child[] | null }> {
  for (const layout of [CURRENT, FLINK_1_14, UP_TO_1_13]) {
    const line = await childrenOf(tree, joinPath(root, layout.latch));
    if (line?.length !== 0) return { layout, line: line && inLine(line) };
  }
  const [jobs, counters] = await Promise.all(
    ['jobs', 'checkpoint-counter'].map((name) => tree.node(joinPath(root, name))),
  );
  return { layout: jobs === 'absent' && counters !== 'absent' ? UP_TO_1_13 : CURRENT, line: [] };
}

interface Cluster {
  readonly root: string;
  readonly folder: string;
  readonly layout: Layout;
  /** Name of the leading JobManager. */
  readonly leader: string;
  readonly restUrl: string | null;
}

async function readJobs(
  { root, folder, layout, leader, restUrl }: Cluster,
  ids: readonly string[],
  tree: ModelTree,
) {
  const pathsOf = (of: (job: string) => string) => ids.map((id) => joinPath(root, of(id)));
  const paths = ids.map((id) => joinPath(folder, id));
  const masters = await Promise.all(ids.map((id) => firstOf(tree, root, layout.jobMasters(id))));
  const plans = await tree.parts(PLAN, paths);
  const counters = await tree.parts(COUNTER, pathsOf(layout.counter));
  const checkpoints = await tree.parts(CHECKPOINTS, pathsOf(layout.checkpoints));
  const problems: OwnProblem[] = [];
  const units = ids.map((name, index): Unit => {
    const [path, plan, last, master] = [
      joinPath(folder, name),
      plans[index],
      checkpoints[index],
      masters[index],
    ];
    const cells = {
      checkpoint: last?.id ?? null,
      checkpointAt: last?.atMs ?? null,
      file: plan?.file ?? null,
    };
    const unit = { name, path, cells, copies: [] };
    if (master === 'unknown' || (master === 'absent' && (!plan || !last)))
      return { ...unit, needs: 'unknown' };
    if (master === 'absent') {
      // A job is locked from its submission on, and can take minutes to initialise.
      const isStarting = plan?.isLocked === true && cells.checkpoint === null;
      return isStarting
        ? { ...unit, needs: 'nothing', note: localize((t) => t.starting) }
        : { ...unit, needs: 'copy' };
    }
    const lastId = cells.checkpoint;
    const failed = lastId === null ? 0 : (counters[index]?.next ?? 0) - lastId - 1;
    if (lastId !== null && failed >= FAILED_CHECKPOINTS)
      problems.push({
        key: `checkpoints:${name}`,
        level: 'soon',
        path,
        texts: localize((t) => t.checkpointsFail(name, lastId, failed)),
        ...(restUrl === null ? {} : { copy: checkpointsOf(restUrl, name) }),
        pendingMs: FAILING_PENDING_MS,
      });
    return { ...unit, copies: [{ process: leader, state: 'working' }], needs: 'copy' };
  });
  return { units, problems };
}

async function firstOf(
  tree: TreeSample,
  root: string,
  paths: readonly string[],
): Promise<SampledNode | ReadMiss> {
  for (const path of paths) {
    const node = await tree.node(joinPath(root, path));
    if (node !== 'absent') return node;
  }
  return 'absent';
}

/** Returns the URL of the REST server, which the leader writes with Java's serialisation. */
function restUrlIn({ data }: SampledNode): string | null {
  const text = (data && latin1.decode(data)) ?? '';
  return /https?:\/\/(?:[\w.-]+|\[[\w:]+\]):\d+/.exec(text)?.[0] ?? null;
}

function addressIn(node: SampledNode): string | null {
  return restUrlIn(node)?.replace(/^https?:\/\//, '') ?? null;
}

/** Returns the path in a serialised FileStateHandle: the string that follows the description of `java.net.URI`. */
function fileIn(node: SampledNode | ReadMiss): string | null {
  if (typeof node === 'string' || node.data === null) return null;
  const { data } = node;
  const text = latin1.decode(data) ?? '';
  const uri = text.indexOf('java.net.URI');
  const start = uri < 0 ? -1 : text.indexOf('xpt', uri) + 5;
  if (start <= uri || start > data.length) return null;
  const end = start + viewOf(data).getUint16(start - 2);
  // A URI can hold a password before its host.
  return end > data.length ? null : UTF8.decode(data.subarray(start, end)).replace(/\/\/[^/@]*:[^@]*@/, '//');
}
