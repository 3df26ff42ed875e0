import { type FixStep, hostOf, type MemberView } from '@vivarium/contract';
import { look } from './look.ts';
import { say } from './say.ts';
import { listOf, listSteps, type ServerList, sharedListOf } from './server-lists.ts';
import { type Confs, confOf, isAlone, isHead } from './situation.ts';
import { configure, run } from './steps.ts';

/** The settings with which the sides of a split become one ensemble. They do not decide which tree stays. */
interface Merger {
  readonly list: ServerList;
  /** The server ids that standalone servers get. */
  readonly ids: ReadonlyMap<MemberView, string>;
}

/** Distances from the client port that give Apache's usual 2888 and 3888, and distinct ports to servers on one host. */
const PEER_PORTS = [707, 1_707];
const PORT_MAX = 65_535;

/** Returns the edits that give all members one server list; null unless their lists show exactly one way. */
export function mergerEdits(members: readonly MemberView[], confs: Confs): FixStep[] | null {
  const peer = members.find((each) => !isAlone(each));
  const merger = peer === undefined ? founding(members) : joining(members, confs);
  if (merger === null) return null;
  const { list, ids } = merger;
  const limit = (key: string, usual: string) => ({ [key]: (peer && confOf(confs, peer)?.get(key)) ?? usual });
  const limits = { ...limit('initLimit', '10'), ...limit('syncLimit', '5') };
  const myid = ([member, id]: [MemberView, string]): FixStep => {
    const text = say((t) => t.split.myid(member.name));
    return run([member], text, `echo ${id} > myid`, { folder: 'dataDir' });
  };
  return [
    ...(peer === undefined ? [look(say((t) => t.split.newList))] : []),
    ...listSteps(members, list, confs),
    ...(ids.size === 0 ? [] : [configure([...ids.keys()], { add: limits }), ...[...ids].map(myid)]),
  ];
}

/** Makes a list for servers that all run standalone. */
function founding(members: readonly MemberView[]): Merger | null {
  const list = new Map<string, string>();
  for (const [at, { address }] of members.entries()) {
    const colon = address.lastIndexOf(':');
    const ports = PEER_PORTS.map((distance) => Number(address.slice(colon + 1)) + distance);
    if (!ports.every((port) => port <= PORT_MAX)) return null;
    list.set(`server.${at + 1}`, [address.slice(0, colon), ...ports].join(':'));
  }
  const ids = new Map(members.map((member, at) => [member, `${at + 1}`]));
  return { list, ids };
}

/** Uses the list of the only leader that has exactly one line for each member. */
function joining(members: readonly MemberView[], confs: Confs): Merger | null {
  const peers = members.filter((each) => !isAlone(each));
  if (peers.some((each) => listOf(confs, each) === null)) return null;
  const [holder, ...rivals] = peers.filter(
    (each) => isHead(each) && listOf(confs, each)?.size === members.length,
  );
  const list = holder === undefined ? null : sharedListOf(confs, holder);
  if (list === null || rivals.length > 0) return null;
  // Equal ids in two lists may be two ensembles that have nothing to do with each other.
  const claimed = peers.map((each) => `server.${confOf(confs, each)?.get('serverId')}`);
  const areListed = new Set(claimed).size === claimed.length && claimed.every((key) => list.has(key));
  if (!areListed) return null;

  const ids = new Map<MemberView, string>();
  const alone = members.filter(isAlone);
  for (const member of alone) {
    const free = [...list].filter(([key]) => !claimed.includes(key));
    const isOnly = free.length === 1 && alone.length === 1;
    const [own, ...more] = free.filter(([, line]) => isOnly || line.startsWith(`${hostOf(member.address)}:`));
    if (own === undefined || more.length > 0) return null;
    claimed.push(own[0]);
    ids.set(member, own[0].slice('server.'.length));
  }
  return { list, ids };
}
