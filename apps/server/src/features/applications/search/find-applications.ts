import { APPLICATIONS, type ApplicationInstance, MANY_NAMES, type TreeSample } from '@vivarium/applications';
import { joinPath, parentOf } from '@vivarium/jute';
import { CANARY_PATH } from '@vivarium/observe';
import { collectFromTree } from '../../../tree/walk.ts';

/** Roots down to this depth are found, such as `/chroot/service/pg`, or the result says that it is partial. */
const SURE_DEPTH = 3;
/** Deeper roots are found down to this depth, as far as the reads last. */
const DEPTH_MAX = 5;
/** Maximum number of children of each znode that are searched. */
const WIDTH_MAX = 300;
const LEVEL_MAX = 5_000;
const IN_FLIGHT = 8;

/** Internal znodes of ZooKeeper and of the dashboard. */
const NOT_SEARCHED = new Set(['/zookeeper', parentOf(CANARY_PATH)]);

export interface DetectedApplications {
  readonly applications: readonly ApplicationInstance[];
  /** Root paths of the subtrees that belong to a recognised application. */
  readonly owned: readonly string[];
  readonly isPartial: boolean;
}

/**
 * Finds the subtrees of known applications, such as Kafka or HBase. The search is breadth-first, so that subtrees near
 * `/` are found even in a very large tree.
 */
export async function findApplications(tree: TreeSample): Promise<DetectedApplications> {
  let isPartial = false;
  let isSure = true;
  const visit = async (path: string) => {
    const result = await examine(path, tree);
    isPartial ||= isSure && (result.found.isPartial || tree.isSpent === true);
    return result;
  };
  const { found } = await collectFromTree(visit, IN_FLIGHT, (level, { depth }) => {
    isSure = depth <= SURE_DEPTH;
    isPartial ||= isSure && level.length > LEVEL_MAX;
    return depth > DEPTH_MAX || tree.isSpent ? [] : level.slice(0, LEVEL_MAX);
  });
  const applications = found.flatMap((each) => each.applications).sort(byRoot);
  return { applications, owned: found.flatMap((each) => each.owned), isPartial };
}

export const byRoot = (a: ApplicationInstance, b: ApplicationInstance): number =>
  a.root < b.root ? -1 : a.root > b.root ? 1 : 0;

/** Returns the applications whose root is this znode, which has these children. */
export async function recogniseAt(
  root: string,
  names: ReadonlySet<string>,
  tree: TreeSample,
): Promise<ApplicationInstance[]> {
  const instances: ApplicationInstance[] = [];
  for (const application of APPLICATIONS) {
    if (instances.length > 0 && application.isGeneral) continue;
    const certainty = await application.recognise(root, names, tree);
    if (certainty !== null) instances.push({ application, root, certainty });
  }
  return instances;
}

/** Returns the applications whose root is this znode, and the children in which to search next. */
async function examine(
  root: string,
  tree: TreeSample,
): Promise<{ found: DetectedApplications; next: readonly string[] }> {
  const names = await tree.names(root, MANY_NAMES);
  if (typeof names === 'string')
    return { found: { applications: [], owned: [], isPartial: names === 'unknown' }, next: [] };
  const applications = await recogniseAt(root, new Set(names), tree);
  const isGeneral = applications.some(({ application }) => application.isGeneral);
  // Several applications (such as Kafka and HBase) can keep their znodes directly under `/`. Any other root belongs to
  // one application, so do not search below it.
  if (applications.length > 0 && root !== '/')
    return { found: { applications, owned: isGeneral ? [] : [root], isPartial: false }, next: [] };
  const parts = new Set(applications.flatMap(({ application }) => application.parts));
  const searched: string[] = [];
  for (const name of names) {
    const path = joinPath(root, name);
    if (!parts.has(name) && !NOT_SEARCHED.has(path)) searched.push(path);
    if (searched.length > WIDTH_MAX) break;
  }
  const owned = isGeneral ? [] : [...parts].map((part) => joinPath(root, part));
  const isPartial = searched.length > WIDTH_MAX;
  return { found: { applications, owned, isPartial }, next: searched.slice(0, WIDTH_MAX) };
}
