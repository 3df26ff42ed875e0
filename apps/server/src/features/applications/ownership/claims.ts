import { nameOf } from '@vivarium/jute';
import type { Refusal, TreeReader } from '../../../tree/tree-reader.ts';
import { LimitedSample } from '../../../tree/tree-sample.ts';
import type { Owner } from '../../../tree/unused.ts';
import { GENERAL_RECOGNISERS, RECOGNISERS } from '../all-recognisers.ts';
import { group } from '../group.ts';
import { kafka } from '../kafka.ts';
import type { Recogniser } from '../recogniser.ts';
import { markedKinds, namedParts } from './traces.ts';

/** Below the limit at which ClickHouse's recogniser stops looking for a table, so that its giving up is noticed. */
const READS_MAX = 50;
const GENERAL_READS_MAX = 300;

/** Product names that are not the kind with a capital letter. */
const NAMES: Readonly<Record<string, string>> = {
  bookkeeper: 'BookKeeper',
  clickhouse: 'ClickHouse',
  discovery: 'Curator Service Discovery',
  elasticjob: 'ElasticJob',
  hbase: 'HBase',
  hdfs: 'HDFS',
  yarn: 'YARN',
};

/** The owners of one znode's children. */
export interface Claims {
  /** Owners of single children, by name. */
  readonly parts: ReadonlyMap<string, Owner>;
  /** Owner of all other children. */
  readonly rest: Owner | null;
}

interface Attempt {
  readonly kind: string | null;
  /** False if a read was refused or the budget ran out, so that finding nothing proves nothing. */
  readonly isComplete: boolean;
}

/** Examines one znode. With more than `namesMax` children it is not listed, and its owner is unknown. */
export async function claimsAt(tree: TreeReader, root: string, namesMax: number): Promise<Claims> {
  const unknown: Owner = { name: null, isKnown: false, root };
  const listed = await new LimitedSample(tree, 1).names(root, namesMax);
  if (typeof listed === 'string') return { parts: new Map(), rest: unknown };
  const names = new Set(listed);
  const ownerOf = (kind: string, isKnown = true): Owner => ({ name: productOf(kind), isKnown, root });
  const parts = new Map(namedParts(names).map(([part, kind]) => [part, ownerOf(kind)]));
  const kinds: string[] = [];
  let isComplete = true;
  for (const recogniser of [...RECOGNISERS, ...GENERAL_RECOGNISERS]) {
    const isGeneral = GENERAL_RECOGNISERS.some((each) => each === recogniser);
    // A group is a pattern of ephemeral znodes, and says nothing about the persistent ones beside them.
    if (recogniser === group || (isGeneral && kinds.length > 0)) continue;
    const tried = await attempt(recogniser, tree, root, names, isGeneral ? GENERAL_READS_MAX : READS_MAX);
    // The general recognisers try the first children of any znode. An unreadable one is a sign only at their usual path.
    if (!isGeneral || nameOf(root) === 'services') isComplete &&= tried.isComplete || tried.kind !== null;
    if (tried.kind === null) continue;
    for (const part of recogniser.parts) parts.set(part, ownerOf(tried.kind));
    // Only Kafka defines all its top znodes in one place (ZkData.scala), so only its neighbours are known to be foreign.
    if (root !== '/' || recogniser !== kafka) kinds.push(tried.kind);
  }
  const [kind] = [...kinds, ...markedKinds(names)];
  // Applications share `/`, so a znode there that is no listed part only may be theirs.
  if (kind !== undefined) return { parts, rest: ownerOf(kind, root !== '/') };
  return { parts, rest: isComplete ? null : unknown };
}

async function attempt(
  recogniser: Recogniser,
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
  const match = await recogniser.recognise(root, names, sample);
  return { kind: match?.facts.kind ?? null, isComplete: !isRefused && !sample.isSpent };
}

function productOf(kind: string): string {
  return NAMES[kind] ?? kind.charAt(0).toUpperCase() + kind.slice(1);
}
