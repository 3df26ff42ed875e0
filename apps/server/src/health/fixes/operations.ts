import { posix } from 'node:path';
import { shellWord } from '@vivarium/base';
import type { FixStep } from '@vivarium/contract';
import type { MemberName } from '../engine/subjects.ts';
import type { Move } from './goal.ts';
import { savedFolderOf } from './safeguards.ts';
import { say, sayOf } from './say.ts';
import { type Confs, layoutOf } from './situation.ts';
import { configure, run, step } from './steps.ts';

// The steps that stop or start a member, or move its data. Only the planner's stages use them.

type Members = readonly MemberName[];

/** The time makes the name unique: `mv` would put the folder inside one that an earlier repair has left. */
const ASIDE = 'test ! -e version-2 || mv version-2 "version-2.$(date +%Y%m%d-%H%M%S)"';

export function stop(members: Members): FixStep {
  const text = sayOf(members, (t) => t.stop);
  return step(members, { kind: 'stop' }, text, { copy: 'zkServer.sh stop' });
}

/** Stops members that leave the ensemble. */
export function retire(members: Members): FixStep {
  return { ...stop(members), text: sayOf(members, (t) => t.membership.retire) };
}

export function start(members: Members): FixStep {
  const text = sayOf(members, (t) => (members.length > 1 ? t.startInTurn : t.start));
  return step(members, { kind: 'start' }, text, { copy: 'zkServer.sh start', check: say((t) => t.started) });
}

/** Restarts members in the given order. `inRestartOrder` puts the leader last. */
export function restart(members: Members): FixStep {
  const text = sayOf(members, (t) => (members.length > 1 ? t.restartInTurn : t.restart));
  const check = say((t) => t.serves);
  return step(members, { kind: 'restart' }, text, { copy: 'zkServer.sh restart', check });
}

/** Moves the data of stopped members aside. Nothing is deleted. */
export function moveAside(members: Members, confs: Confs, isLossy = false): FixStep[] {
  const layouts = members.map((member) => layoutOf(confs, member));
  const only = members.length === 1 ? layouts[0] : null;
  const text = sayOf(members, (t) => (names) => t.aside(names, only?.dataDir ?? null));
  const first = run(members, text, ASIDE, { folder: 'dataDir', isLossy });
  if (layouts.length > 0 && layouts.every((layout) => layout?.dataLogDir === null)) return [first];
  const again = say((t) => t.asideLogs(only?.dataLogDir ?? null));
  return [first, run(members, again, ASIDE, { folder: 'dataLogDir', isIfSeparate: true, isLossy })];
}

/** Copies folders of a stopped member, and points its zoo.cfg to the copies. */
export function moveFolders(member: MemberName, moves: readonly Move[], confs: Confs): FixStep[] {
  const copies = moves.map(({ key, from, to }) => {
    // Only these two are copied, because the folder can be /tmp itself. `mkdir` fails if the target holds older data.
    const [data, myid] = ['version-2', 'myid'].map((name) => shellWord(`${from}/${name}`));
    const command = [
      `mkdir -p ${posix.dirname(to)}`,
      `mkdir ${to}`,
      `cp -a ${data} ${to}/`,
      ...(key === 'dataDir' ? [`{ test ! -e ${myid} || cp -a ${myid} ${to}/; }`] : []),
      `chown --reference=${data} ${to}`,
    ].join(' && ');
    const text = say((t) => t.folders.copy(member.name, key));
    return run([member], text, command, { check: say((t) => t.folders.copied) });
  });
  const set = Object.fromEntries(moves.map(({ key, to }) => [key, to]));
  // A line that names the same folder as dataDir would keep the logs behind.
  const remove = layoutOf(confs, member)?.dataLogDir === null ? ['dataLogDir'] : [];
  return [...copies, configure([member], { set, remove })];
}

/** Writes a data folder from the saved tree of `source`, or without one from the tree that the operator chooses. */
export function restoreSaved(source: MemberName | null): FixStep {
  const text = say((t) => t.restore(source?.name ?? null));
  return run(
    [],
    text,
    `vivarium restore ${source === null ? 'CHOSEN' : savedFolderOf(source)} --to restored`,
  );
}

export function installRestored(members: Members, folder: string): FixStep {
  const text = sayOf(members, (t) => (names) => t.installRestored(names, folder));
  const command = 'cp -R RESTORED/version-2 . && chown -R --reference=. version-2';
  return run(members, text, command, { folder: 'dataDir' });
}
