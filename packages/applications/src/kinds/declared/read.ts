import { createLocalizer } from '@vivarium/base';
import type { RoleHolder } from '@vivarium/contract';
import { nameOf } from '@vivarium/jute';
import type { Model, OwnProblem, Process } from '../../model/model.ts';
import { type Child, childrenOf, processAt, textIn } from '../../model/reading.ts';
import { candidateName, groupAt, inLine, mayLive, queueAt } from '../../model/recipes.ts';
import type { TreeSample } from '../../model/tree-sample.ts';
import type { Declaration } from './declaration.ts';
import { en } from './en.ts';
import { zh } from './zh.ts';

const localize = createLocalizer({ en, zh });

/** Returns the znodes that compete for the lead, the leader's first; null if they are unknown. */
async function candidatesOf({ leader, election }: Declaration, tree: TreeSample): Promise<Child[] | null> {
  if (election !== null) {
    const children = await childrenOf(tree, election);
    return children === null ? null : inLine(children);
  }
  if (leader === null) return [];
  const node = await tree.node(leader);
  return node === 'absent' ? [] : node === 'unknown' ? null : [{ name: nameOf(leader), path: leader, node }];
}

/** Returns the member that holds a candidate's znode, or else a process named after the znode's value or name. */
function processOf(candidate: Child, members: readonly Process[]): Process {
  const name = candidateName({ name: candidate.name, text: textIn(candidate.node) });
  const one = processAt(candidate, 'declaredCandidate', name);
  const [session] = one.sessions;
  return members.find(({ sessions }) => session !== undefined && sessions.includes(session)) ?? one;
}

/** Curator's candidates on one host all write its address, so number those whose name is taken. */
function withUniqueNames(processes: readonly Process[]): Process[] {
  const seen = new Map<string, number>();
  return processes.map((one) => {
    const nth = (seen.get(one.name) ?? 0) + 1;
    seen.set(one.name, nth);
    return nth === 1 ? one : { ...one, name: `${one.name} (${nth})` };
  });
}

export async function readDeclared(declaration: Declaration, tree: TreeSample): Promise<Model> {
  const { name, members: group, queues } = declaration;
  const leaderPath = declaration.leader ?? declaration.election;
  const candidates = await candidatesOf(declaration, tree);
  const listed = group === null ? [] : await groupAt(tree, group.path, 'declaredMember');
  const members = listed ?? [];
  const running = (candidates ?? [])
    .filter(({ node }) => mayLive(node))
    .map((candidate) => processOf(candidate, members));
  const all = [...new Set([...members, ...running])];
  const processes = withUniqueNames(all);

  const [first] = candidates ?? [];
  const isStored = first !== undefined && !mayLive(first.node);
  const by = processes[all.indexOf(running[0] as Process)]?.name;
  const known: RoleHolder = by === undefined ? { is: 'vacant' } : { is: 'held', by };
  const holder: RoleHolder = candidates === null || isStored ? { is: 'unknown' } : known;
  const sinceMs =
    declaration.leader === null || isStored
      ? null
      : first?.node === 'unknown'
        ? null
        : (first?.node.createdMs ?? null);

  const problems: OwnProblem[] = [];
  // If nothing runs, the finding that every process is gone says so.
  if (
    group !== null &&
    listed !== null &&
    members.length < group.atLeast &&
    (all.length > 0 || holder.is === 'unknown')
  ) {
    const texts = localize((t) => t.tooFew(name, group.path, members.length, group.atLeast));
    problems.push({ key: 'members', level: 'now', path: group.path, texts });
  }
  return {
    facts: {
      kind: 'declared',
      ...(group === null ? {} : { members: listed === null ? null : members.length }),
      ...(leaderPath === null ? {} : { leader: holder }),
    },
    processes: listed === null ? null : processes,
    leaders: leaderPath === null ? [] : [{ role: 'leader', path: leaderPath, holder, sinceMs }],
    backlogs: await Promise.all(
      queues.map(async ({ path, limit }) => ({ ...(await queueAt(tree, path, path)), limit })),
    ),
    isAtRest: group === null && leaderPath === null,
    problems,
    notes: isStored ? [localize((t) => t.notEphemeral(first.path))] : [],
  };
}
