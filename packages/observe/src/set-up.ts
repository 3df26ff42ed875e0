import { firstDifference, readMembership } from '@vivarium/engine';
import type { StandingFault } from '@vivarium/timeline';

/** A member's id and its configuration, from its answer to the four-letter command `conf`. */
export interface ToldList {
  readonly id: number;
  readonly text: string;
}

/** A problem in the configuration, and what revealed it. */
export interface SetUpFault {
  readonly fault: StandingFault;
  /** Ids of the members whose server list shows the problem; empty if it was found in /zookeeper/config. */
  readonly seenBy: readonly number[];
  /** Data source that revealed the problem: the members' `conf` answers, or /zookeeper/config. */
  readonly dataSource: 'conf' | 'config';
}

/** Matches a configuration with weights or groups. In such a configuration, an even number of voters is no problem. */
const WEIGHED = /^(?:group|weight)\.\d+=/m;
const LISTED = /^server\.\d+=/m;

/**
 * Detects two configuration problems: an even number of voters, and a member whose server list differs from the most
 * common list. It is used for members that do not report such problems themselves.
 *
 * @param config the text of /zookeeper/config; null if it is not available
 */
export function setUpFaults(reported: readonly ToldList[], config: string | null): SetUpFault[] {
  const lists = reported.filter(({ text }) => LISTED.test(text));
  const common = mostCommon(lists);
  if (common === null) return config === null ? [] : evenIn(config, [], 'config');
  const { text, holders } = common;
  const ours = readMembership(text);
  const differing = lists.flatMap(({ id, text: theirs }): SetUpFault[] => {
    const difference = firstDifference(ours, theirs);
    if (difference === null) return [];
    return [{ fault: { kind: 'listsDiffer', by: id, ...difference }, seenBy: holders, dataSource: 'conf' }];
  });
  return [...evenIn(text, holders, 'conf'), ...differing];
}

/** Returns the most common server list and the members that have it. The lowest member id breaks a tie. */
function mostCommon(lists: readonly ToldList[]): { text: string; holders: number[] } | null {
  let best: { text: string; holders: number[] } | null = null;
  for (const { text } of [...lists].sort((a, b) => a.id - b.id)) {
    const membership = readMembership(text);
    const holders = lists
      .filter((each) => firstDifference(membership, each.text) === null)
      .map(({ id }) => id);
    if (best === null || holders.length > best.holders.length) best = { text, holders };
  }
  return best;
}

function evenIn(text: string, seenBy: readonly number[], dataSource: SetUpFault['dataSource']): SetUpFault[] {
  const members = [...readMembership(text).members.values()];
  const voters = members.filter(({ role }) => role === 'participant').length;
  if (voters === 0 || voters % 2 !== 0 || WEIGHED.test(text)) return [];
  return [{ fault: { kind: 'evenVoters', voters }, seenBy, dataSource }];
}
