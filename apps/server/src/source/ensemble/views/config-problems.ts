import type { ReasonView } from '@vivarium/contract';
import { type EnsembleView, faultKey } from '@vivarium/timeline';

/**
 * Returns the configuration problems, deduplicated, each with the members that report it. A member's own report takes
 * precedence over the same problem in `derived`, which is inferred from the configurations.
 */
export function reasonsOf({ members }: EnsembleView, derived: readonly ReasonView[]): ReasonView[] {
  const reasons = new Map<string, ReasonView>();
  for (const { id, faults, thread } of members) {
    const dataSource = thread === null ? 'srvr' : 'member-feed';
    for (const fault of faults) {
      const previous = reasons.get(faultKey(fault));
      if (previous === undefined) reasons.set(faultKey(fault), { ...fault, seenBy: [id], dataSource });
      else previous.seenBy.push(id);
    }
  }
  for (const each of derived) if (!reasons.has(faultKey(each))) reasons.set(faultKey(each), each);
  return [...reasons.values()];
}
