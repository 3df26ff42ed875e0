/** The fields of a member that decide what its vote is worth. */
export interface Seat {
  readonly id: number;
  readonly role: 'voter' | 'observer' | null;
  /**
   * Server id in the configuration. Null for an address that matches no server line, which therefore has no vote.
   * Absent while the configuration is unknown.
   */
  readonly server?: number | null;
  /** Set for an address that is presumed to have no vote, although no configuration says so. */
  readonly isDoubted?: true;
  /** From the `group.G` and `weight.N` lines; absent if the configuration has none. */
  readonly group?: number;
  readonly weight?: number;
}

/** Above this many voters of unknown state, only the others are counted, because the cases double with each one. */
const OPEN_MAX = 10;

/** Whether a member votes. An unknown role counts as a voter, so that the quorum size is never underestimated. */
export function isVoter(member: Pick<Seat, 'role' | 'server' | 'isDoubted'>): boolean {
  return member.role !== 'observer' && member.server !== null && member.isDoubted !== true;
}

/** Returns the size of a majority. */
export function neededOf(voters: number): number {
  return Math.floor(voters / 2) + 1;
}

const weightOf = ({ weight }: Seat): number => weight ?? 1;
const sum = (values: readonly number[]): number => values.reduce((all, each) => all + each, 0);
const sumOfSmallest = (values: readonly number[], count: number): number =>
  sum([...values].sort((a, b) => a - b).slice(0, count));

/** Returns how many of `seats`, the heaviest first, have at least `weight` together. */
function fewestWith(seats: readonly Seat[], weight: number): number {
  let left = weight;
  let count = 0;
  for (const each of seats.map(weightOf).sort((a, b) => b - a)) {
    if (left <= 0) break;
    left -= each;
    count += 1;
  }
  return count;
}

/**
 * The quorum rule of an ensemble: more than half of the weight in more than half of the groups. Groups without weight
 * are ignored. A plain majority is one group with equal weights. Source: Apache's QuorumHierarchical.
 */
export class Quorum {
  readonly voters: number;
  readonly isWeighted: boolean;
  private readonly groups: readonly { readonly seats: readonly Seat[]; readonly needed: number }[];

  constructor(members: readonly Seat[]) {
    const voters = members.filter(isVoter);
    this.voters = voters.length;
    this.isWeighted = voters.some(({ group }) => group !== undefined);
    this.groups = [...new Set(voters.map(({ group }) => group))]
      .map((group) => voters.filter((each) => each.group === group))
      .filter((seats) => seats.some((each) => weightOf(each) > 0))
      .map((seats) => ({ seats, needed: neededOf(sum(seats.map(weightOf))) }));
  }

  /** Size of the smallest quorum. With groups or weights, not every set of this size is a quorum. */
  get needed(): number {
    const sizes = this.groups.map(({ seats, needed }) => fewestWith(seats, needed));
    return Math.max(1, sumOfSmallest(sizes, neededOf(sizes.length)));
  }

  holds(some: readonly Pick<Seat, 'id'>[]): boolean {
    return this.margin(some) >= 0;
  }

  /** Returns when the members that were not yet out stopped being a quorum; infinity if they still are one. */
  lostAtMs<S extends Seat>(members: readonly S[], outMs: (member: S) => number): number {
    const isLost = (ms: number): boolean => !this.holds(members.filter((each) => outMs(each) > ms));
    return Math.min(...members.map(outMs).filter(isLost));
  }

  /**
   * Returns how many of `some` may fail, whichever they are, while the rest is a quorum. If `some` is no quorum, the
   * result is minus the fewest voters that must join it.
   */
  margin(some: readonly Pick<Seat, 'id'>[]): number {
    const ids = new Set(some.map(({ id }) => id));
    const toBreak: number[] = [];
    const toMend: number[] = [];
    for (const { seats, needed } of this.groups) {
      const within = seats.filter(({ id }) => ids.has(id));
      const outside = seats.filter(({ id }) => !ids.has(id));
      const spare = sum(within.map(weightOf)) - needed;
      if (spare >= 0) toBreak.push(fewestWith(within, spare + 1));
      else toMend.push(fewestWith(outside, -spare));
    }
    const spare = toBreak.length - neededOf(this.groups.length);
    return spare >= 0 ? sumOfSmallest(toBreak, spare + 1) - 1 : -Math.max(1, sumOfSmallest(toMend, -spare));
  }

  /**
   * Returns the smallest quorums that a serving ensemble may have, if `sure` are in sync and the state of `open` is
   * unknown. With `hasLeaderInOpen`, each includes one of `open` that can lead.
   */
  possible<S extends Seat>(sure: readonly S[], open: readonly S[], hasLeaderInOpen: boolean): S[][] {
    if (open.length > OPEN_MAX) return [[...sure]];
    const fitting: number[] = [];
    const chosen = (bits: number): S[] => open.filter((_, at) => (bits >> at) % 2 === 1);
    for (let bits = 0; bits < 2 ** open.length; bits++) {
      if (fitting.some((smaller) => (smaller & bits) === smaller)) continue;
      const some = chosen(bits);
      if ((!hasLeaderInOpen || some.some(canLead)) && this.holds([...sure, ...some])) fitting.push(bits);
    }
    return fitting.map((bits) => [...sure, ...chosen(bits)]);
  }
}

/** Whether a member can be elected: a voter with weight 0 cannot. */
export function canLead(member: Seat): boolean {
  return isVoter(member) && weightOf(member) > 0;
}
