import type { MemberView } from '@vivarium/contract';
import { type MemberName, namesOf } from '../engine/subjects.ts';
import { apacheRelease, isOurs, ordinal } from '../facts/releases.ts';
import { isServing } from '../facts/status.ts';
import type { Change } from './goal.ts';
import { look, OPEN_FILES } from './look.ts';
import { say } from './say.ts';
import type { Layout } from './situation.ts';
import { byHand, configure, run } from './steps.ts';

const PERMANENT = '/var/lib/zookeeper';
/** The first transaction of a standalone server, and that of an ensemble. */
const HAS_FIRST_LOG = 'test -e version-2/log.1 || test -e version-2/log.100000001';
const TRUST_EMPTY = 'snapshot.trust.empty';

/** Replaces a member's temporary folders by permanent ones, in the same layout. */
export function permanentFolders(
  member: MemberView,
  layout: Layout,
  isTemporary: (folder: string) => boolean,
): Change | null {
  const moves = (['dataDir', 'dataLogDir'] as const).flatMap((key) => {
    const from = layout[key];
    // The port keeps several members on one machine apart.
    const to = `${PERMANENT}/${key === 'dataDir' ? 'data' : 'txlog'}-${/\d+$/.exec(member.address)?.[0]}`;
    return from !== null && isTemporary(from) ? [{ key, from, to }] : [];
  });
  if (moves.length === 0 || moves.some(({ from }) => !from.startsWith('/'))) return null;
  const text = say((t) => t.folders.permanent(member.name, PERMANENT));
  return { kind: 'change', members: [member], edits: [look(text, 'df -h /var/lib')], moves };
}

/**
 * Whether a purge keeps snapshots that load. Before 3.6 it keeps the newest even if they are broken, and deletes the
 * rest with their logs (ZOOKEEPER-3231). A member that never answered is judged by the others.
 */
function isPurgeSafe(members: readonly MemberView[], member: MemberView): boolean {
  const versions = member.version ? [member.version] : members.flatMap(({ version }) => version ?? []);
  const isSafe = (version: string): boolean =>
    isOurs(version) || ordinal(apacheRelease(version) ?? '0') >= ordinal('3.6.0');
  return versions.length > 0 && versions.every(isSafe);
}

/** Turns autopurge on. It leaves `snapRetainCount` alone, which may be above its default. */
export function autopurge(members: readonly MemberView[], changed: readonly MemberView[]): Change | null {
  if (changed.length === 0 || !changed.every(isServing)) return null;
  const isSafe = changed.every((each) => isPurgeSafe(members, each));
  const unused = look(
    say((t) => t.purge.unused(namesOf(changed))),
    "grep '^autopurge' zoo.cfg",
  );
  const setting = configure(changed, { set: { 'autopurge.purgeInterval': '1' } });
  const intact = look(
    say((t) => t.purge.intact(namesOf(changed))),
    OPEN_FILES,
  );
  const edits = isSafe ? [unused, setting] : [unused, intact, { ...setting, isLossy: true }];
  return { kind: 'change', members: changed, edits };
}

/** Makes room on a full disk. It deletes no file of ZooKeeper: a full disk is what breaks snapshots. */
export function freeSpace(members: readonly MemberView[], member: MemberView): Change {
  const text = say((t) => t.purge.freeSpace(member.name, isPurgeSafe(members, member)));
  return { kind: 'change', members: [member], edits: [byHand('freeSpace', text, [member])] };
}

/** Lets members start from their logs alone. That is right only if no log was ever purged. */
export function trustLogs(members: readonly MemberName[]): Change {
  const names = namesOf(members);
  const guard = say((t) => t.trustEmpty.firstLog(names));
  const written = say((t) => t.trustEmpty.written(names));
  const edits = [
    run(members, guard, `${HAS_FIRST_LOG} && echo complete`, {
      folder: 'dataLogDir',
      check: say((t) => t.trustEmpty.complete),
    }),
    configure(members, { set: { [TRUST_EMPTY]: 'true' } }),
  ];
  const afterwards = [
    run(members, written, 'ls version-2/snapshot.*', {
      folder: 'dataDir',
      check: say((t) => t.trustEmpty.listed),
    }),
    configure(members, { remove: [TRUST_EMPTY] }),
  ];
  return { kind: 'change', members, edits, afterwards };
}
