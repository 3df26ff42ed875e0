import {
  APPLICATIONS,
  type Application,
  group,
  type OwningApplication,
  productOf,
} from '@vivarium/applications';
import { nameOf } from '@vivarium/jute';
import type { Refusal, TreeReader } from '../../../tree/tree-reader.ts';
import { LimitedSample } from '../../../tree/tree-sample.ts';

/** Below the limit at which ClickHouse's recogniser stops looking for a table, so that its giving up is noticed. */
const READS_MAX = 50;
const GENERAL_READS_MAX = 300;

/** The owners of one znode's children. */
export interface OwnershipClaims {
  /** Owners of single children, by name. */
  readonly parts: ReadonlyMap<string, OwningApplication>;
  /** Owner of all other children. */
  readonly rest: OwningApplication | null;
}

interface Attempt {
  readonly isFound: boolean;
  /** False if a read was refused or the budget ran out, so that finding nothing proves nothing. */
  readonly isComplete: boolean;
}

/** Examines one znode. With more than `namesMax` children it is not listed, and its owner is unknown. */
export async function claimsAt(tree: TreeReader, root: string, namesMax: number): Promise<OwnershipClaims> {
  const unknown: OwningApplication = { name: null, isKnown: false, root };
  const listed = await new LimitedSample(tree, 1).names(root, namesMax);
  if (typeof listed === 'string') return { parts: new Map(), rest: unknown };
  const names = new Set(listed);
  const ownerOf = (each: Application, isKnown = true): OwningApplication => ({
    name: productOf(each).en,
    isKnown,
    root,
  });
  const parts = new Map(namedParts(names).map(([part, each]) => [part, ownerOf(each)]));
  const applications: Application[] = [];
  let isComplete = true;
  for (const application of APPLICATIONS) {
    const { isGeneral = false, ownsOnlyParts = false } = application;
    // A group is a pattern of ephemeral znodes, and says nothing about the persistent ones beside them.
    if (application === group || (isGeneral && applications.length > 0)) continue;
    const tried = await attempt(application, tree, root, names, isGeneral ? GENERAL_READS_MAX : READS_MAX);
    // The general recognisers try the first children of any znode. An unreadable one is a sign only at their usual path.
    if (!isGeneral || nameOf(root) === 'services') isComplete &&= tried.isComplete || tried.isFound;
    if (!tried.isFound) continue;
    for (const part of application.parts) parts.set(part, ownerOf(application));
    if (root !== '/' || !ownsOnlyParts) applications.push(application);
  }
  const isMarked = ({ traces }: Application) =>
    traces?.marks?.some((all) => all.every((each) => names.has(each)));
  const owner = applications[0] ?? APPLICATIONS.find(isMarked);
  // Applications share `/`, so a znode there that is no listed part only may be theirs.
  if (owner !== undefined) return { parts, rest: ownerOf(owner, root !== '/') };
  return { parts, rest: isComplete ? null : unknown };
}

/** Returns the application of each child that is one's by its name. */
function namedParts(names: ReadonlySet<string>): [part: string, application: Application][] {
  return APPLICATIONS.flatMap((application) =>
    (application.traces?.named ?? [])
      .filter(([sign]) => sign !== undefined && names.has(sign))
      .flatMap((parts) => parts.map((part): [string, Application] => [part, application])),
  );
}

async function attempt(
  application: Application,
  tree: TreeReader,
  root: string,
  names: ReadonlySet<string>,
  readsMax: number,
): Promise<Attempt> {
  let isRefused = false;
  const noted = async <T>(read: Promise<T | Refusal>): Promise<T | Refusal> => {
    const result = await read;
    isRefused ||= result === 'NOAUTH';
    return result;
  };
  const watched: TreeReader = {
    stat: (path) => noted(tree.stat(path)),
    data: (path) => noted(tree.data(path)),
    children: (path) => noted(tree.children(path)),
    acl: (path) => noted(tree.acl(path)),
  };
  const sample = new LimitedSample(watched, readsMax);
  const certainty = await application.recognise(root, names, sample);
  return { isFound: certainty !== null, isComplete: !isRefused && !sample.isSpent };
}
