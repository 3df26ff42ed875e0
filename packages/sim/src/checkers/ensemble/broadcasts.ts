import { epochOf, hex64, type Zxid } from '@vivarium/jute';
import type { InvariantChecker } from '../invariant-checker.ts';
import type { MemberLogEntry } from './member-log.ts';

interface EpochLeader {
  readonly sid: number;
  /** The proposals of this primary (established leader), in order. */
  readonly proposed: MemberLogEntry[];
}

/** Records the proposals of primaries (established leaders) when they are made, not when others receive them. */
export class Broadcasts {
  private readonly checker: InvariantChecker;
  private readonly primaries = new Map<number, EpochLeader>();
  private readonly places = new Map<Zxid, number>();
  /** The newest epoch with a proposal. */
  newestEpoch = 0;

  constructor(checker: InvariantChecker) {
    this.checker = checker;
  }

  /** Records a proposal of an established leader. Returns true if it is the first in its epoch. */
  proposed(sid: number, logged: MemberLogEntry): boolean {
    const epoch = epochOf(logged.zxid);
    const primary = this.primaries.get(epoch);
    this.checker.looked('I10');
    if (primary === undefined) {
      this.primaries.set(epoch, { sid, proposed: [logged] });
      this.places.set(logged.zxid, 0);
      this.newestEpoch = Math.max(this.newestEpoch, epoch);
      if (logged.zxid !== epochStart(epoch) + 1) {
        this.checker.report('I10', `proposalInconsistent: epoch ${epoch} begins with ${hex64(logged.zxid)}`);
      }
      return true;
    }
    const last = primary.proposed.at(-1) as MemberLogEntry;
    if (primary.sid !== sid || logged.zxid !== last.zxid + 1) {
      this.checker.report(
        'I10',
        `proposalInconsistent: member ${sid} proposed ${hex64(logged.zxid)} after ${hex64(last.zxid)} of ${primary.sid}`,
      );
    }
    this.places.set(logged.zxid, primary.proposed.length);
    primary.proposed.push(logged);
    return false;
  }

  /** Returns the proposal with this zxid, and its index (`place`) among the proposals of its epoch. */
  find(zxid: Zxid): { readonly logged: MemberLogEntry; readonly place: number } | null {
    const place = this.places.get(zxid);
    const logged = place === undefined ? undefined : this.primaries.get(epochOf(zxid))?.proposed[place];
    return place === undefined || logged === undefined ? null : { logged, place };
  }

  /** Returns the proposals of a zxid's epoch up to that zxid; none if no proposal has it. */
  upTo(zxid: Zxid): readonly MemberLogEntry[] {
    const count = (this.places.get(zxid) ?? -1) + 1;
    return this.primaries.get(epochOf(zxid))?.proposed.slice(0, count) ?? [];
  }

  primaryOf(epoch: number): number | null {
    return this.primaries.get(epoch)?.sid ?? null;
  }
}

function epochStart(epoch: number): number {
  return epoch * 2 ** 32;
}
