import { availableParallelism, loadavg } from 'node:os';
import { installApacheVersion } from '../../harness/index.ts';
import { Outcomes } from '../dashboard/outcome.ts';
import { measureDump, measureFirstRead, measureOutage, measureRest, type Scene } from './cases.ts';
import { measureGuest } from './guest-case.ts';
import { Site } from './site.ts';
import { watchedTrees } from './trees.ts';

const CURRENT = '3.9.6';
/** A release without recursive watches and `multiRead`. */
const OLD = '3.4.14';
/** The default of the current release. The old one allows all commands that Vivarium sends unasked. */
const ONLY_SRVR = { '4lw.commands.whitelist': 'srvr' };

/**
 * Measures what watching large applications costs without the tap, and prints the table. Returns whether all goals are
 * reached.
 */
export async function measureWatching(
  isQuick: boolean,
  wanted: (cell: string) => boolean,
  against: string | undefined,
): Promise<boolean> {
  const outcomes = new Outcomes();
  const trees = watchedTrees(isQuick ? 0.1 : 1);
  const runsOf = (
    cell: string,
    version: string,
    measure: (scene: Scene) => Promise<void>,
    among = trees,
    members = 1,
  ) =>
    among
      .filter(({ kind }) => wanted(`${cell}-${kind}`))
      .map((tree) => () => Site.during(version, members, (site) => measure({ site, tree, outcomes })));
  const dubbo = trees.filter(({ kind }) => kind === 'dubbo');
  const guestOf = (version: string) => () => {
    const options = { restMinutes: isQuick ? 1 : 5, against, isCurrent: version === CURRENT };
    return Site.during(
      version,
      1,
      (site) => measureGuest(site, outcomes, options),
      options.isCurrent ? ONLY_SRVR : {},
    );
  };
  // The runs of one group mostly wait, so they share the machine. A first read has it alone.
  const groups = [
    ...runsOf('first', CURRENT, measureFirstRead).map((run) => [run]),
    runsOf('rest', CURRENT, (scene) => measureRest(scene, isQuick ? 60_000 : 600_000, against)),
    runsOf('outage', CURRENT, (scene) => measureOutage(scene, 60)),
    runsOf('old', OLD, (scene) => measureOutage(scene, 120)),
    runsOf('dump', CURRENT, measureDump, dubbo, 3),
    [CURRENT, OLD].filter((version) => wanted(`guest-${version}`)).map(guestOf),
  ];
  if (groups.flat().length === 0) throw new Error('--cells: must be first, rest, outage, old, dump or guest');
  for (const version of [CURRENT, OLD]) await installApacheVersion(version);
  const noteFailure = (error: unknown) =>
    outcomes.add({ name: 'a case failed', reach: '', figure: String(error), isReached: false });
  for (const group of groups) await Promise.all(group.map((run) => run().catch(noteFailure)));
  console.log(
    `\nApache ${CURRENT} unless named, ${availableParallelism()} cores, Node ${process.versions.node}, ` +
      `load ${loadavg()[1]?.toFixed(1)}\n\n${outcomes.table()}`,
  );
  const missed = outcomes.missed();
  console.log(missed.length === 0 ? '\nEvery goal is reached.' : `\nNot reached: ${missed.join('; ')}`);
  return missed.length === 0;
}
