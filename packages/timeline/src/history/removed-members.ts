import type { EnsembleView, MemberView, RemovedMember } from '../model/ensemble-view.ts';
import type { TimedEvent } from '../model/event-times.ts';
import { changesOf } from './state-changes.ts';

const REMOVED_KEPT = 8;

/** Keeps the history of members that leave the ensemble, so that the lanes still show who led and served before. */
export function foldRemovedMembers(
  before: EnsembleView,
  after: EnsembleView,
  event: TimedEvent,
): EnsembleView {
  if (before.members === after.members) return after;
  const isListed = ({ name, address }: Pick<MemberView, 'name' | 'address'>): boolean =>
    after.members.some((each) => each.name === name || each.address === address);
  // A member that is listed anew, for example at another address, keeps its server id.
  const hasLeft = (member: Pick<MemberView, 'name' | 'address' | 'server'>): boolean =>
    !isListed(member) && after.members.every(({ server }) => server !== member.server);
  const known = after.removedMembers ?? [];
  const kept = known.filter(hasLeft);
  const added = before.members.flatMap((member): RemovedMember[] => {
    const { id, name, address, server, clientCounts = [] } = member;
    if (server == null || !hasLeft(member)) return [];
    const changes = changesOf(before, id);
    const hasServed = changes.some(({ state }) => state === 'serving');
    return hasServed ? [{ name, address, server, removedMs: event.wallMs, changes, clientCounts }] : [];
  });
  if (added.length === 0 && kept.length === known.length) return after;
  return { ...after, removedMembers: [...kept, ...added].slice(-REMOVED_KEPT) };
}
