import { LogError, logFiles } from '@vivarium/engine';
import { recover } from '../disk/recover.ts';
import type { MemberHost } from '../host/member-host.ts';
import type { SimPrng } from '../prng/prng.ts';
import type { World } from '../run/world.ts';
import { VOTERS_MIN } from './operator.ts';

/**
 * True if this member can lose some or all of its data without the ensemble losing any. That requires:
 * 1. All other voters serve clients, each in an epoch at least as high as this member's accepted epoch.
 * 2. Everything that is durable on this member is durable on each of them.
 *
 * Every quorum then still includes a member that has the data. False for a standalone member. True for an observer,
 * which has no vote, unless reconfiguration is on.
 */
export function mayForget(world: World, host: MemberHost): boolean {
  const { settings } = world;
  // With reconfiguration, treat every member as a voter, because observers may have been promoted.
  const members = settings.reconfig === true ? world.hosts.length : settings.members;
  const own = host.member?.quorumView?.();
  if (members === 1 || own === undefined) return false;
  if (host.sid > members) return true;
  // A reconfig can leave only two voters. Neither may then lose data: only a minority of the voters may do so.
  if ([...own.configuration.matchAll(/:participant/g)].length < VOTERS_MIN) return false;
  const others = world.hosts.slice(0, members).filter((each) => each !== host);
  return others.every((each) => {
    const view = each.member?.quorumView?.();
    if (view === undefined || each.isPaused || !view.serving) return false;
    return view.epoch >= own.acceptedEpoch && each.flushedZxid >= host.flushedZxid;
  });
}

/** Gives the member an empty disk. */
export function wipe(host: MemberHost): void {
  host.crash('power');
  host.replaceDisk();
}

/**
 * Stops the member and overwrites one sector of its newest log with another sector. If recovery detects the damage, the
 * disk is replaced. If the damage looks like an interrupted write, the member continues with less data.
 */
export function misdirect(host: MemberHost, prng: SimPrng): boolean {
  const { directory } = host;
  const { sectorBytes } = host.parts.faults;
  host.crash('signal');
  const newest = logFiles(directory.names()).at(-1);
  if (newest === undefined) return false;
  const file = directory.file(newest.name);
  const sectors = Math.ceil(file.length / sectorBytes);
  file.misdirect(prng.below(sectors) * sectorBytes, prng.below(sectors) * sectorBytes, sectorBytes);
  host.isRobbed = true;
  try {
    host.flushedZxid = recover(directory).lastZxid;
  } catch (error) {
    if (!(error instanceof LogError)) throw error;
    host.replaceDisk();
  }
  return true;
}
