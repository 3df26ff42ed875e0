import { keeperReleaseOf, type MemberView } from '@vivarium/contract';
import type { MemberIdentity } from '../engine/subjects.ts';
import { outliers } from './majority.ts';
import { counterIncrease, type MemberAnswer } from './member-history.ts';
import { type Metrics, metric } from './mntr.ts';

/** One mismatch can be a false alarm. A tree that differs causes one with every transaction. */
const MISMATCHES_MIN = 3;
const WINDOW_MS = 90_000;

/** A cheap sign that members hold different data. `odd` is empty if there is no majority. */
export type DivergenceSign = { readonly odd: readonly MemberIdentity[] } & (
  | { readonly kind: 'hash'; readonly zxid: string }
  | { readonly kind: 'mismatches'; readonly n: number }
  | { readonly kind: 'counts'; readonly zxid: string; readonly counts: string }
);

type Digests = MemberAnswer<ReadonlyMap<string, string>>;

/** Compares the digests at the latest zxids that all members list. `names` are the members that were compared. */
export function compareDigests(answers: readonly Digests[]): {
  sign: DivergenceSign | null;
  names: string[];
} {
  const listing = answers.filter(({ value }) => value.size > 0);
  const shared = [...(listing[0]?.value.keys() ?? [])].filter((zxid) =>
    listing.every(({ value }) => value.has(zxid)),
  );
  const zxid = shared.at(-1);
  if (zxid === undefined || listing.length < 2) return { sign: null, names: [] };
  const at = (each: string) => outliers(listing, ({ value }) => value.get(each));
  const { odd, isTie } = at(zxid);
  if (odd.length === 0) return { sign: null, names: listing.map(({ member }) => member.name) };
  // A multi logs a digest for each of its parts, so the very last one may still change.
  const isLast = listing.some(({ value }) => [...value.keys()].at(-1) === zxid);
  if (isLast && at(shared.at(-2) ?? zxid).odd.length === 0) return { sign: null, names: [] };
  return { sign: { kind: 'hash', zxid, odd: isTie ? [] : odd.map(({ member }) => member) }, names: [] };
}

/** Members compare their digest with the leader's. So if all others count mismatches, the leader is the odd one. */
export function mismatchSign(
  answers: readonly MemberAnswer<Metrics>[],
  serving: readonly MemberView[],
): DivergenceSign | null {
  const rising = answers.flatMap((answer) => {
    const n = counterIncrease(answer, (each) => metric(each, 'digest_mismatches_count'), WINDOW_MS)?.by ?? 0;
    return n < MISMATCHES_MIN ? [] : [{ name: answer.member.name, n }];
  });
  if (rising.length === 0) return null;
  const { odd, isTie } = outliers(serving, ({ name }) => rising.some((each) => each.name === name));
  return { kind: 'mismatches', n: Math.max(...rising.map(({ n }) => n)), odd: isTie ? [] : odd };
}

/** Compares the znode counts of members that stand at one zxid. */
export class CountWatch {
  #seen: { readonly figures: string; readonly sinceMs: number } | null = null;

  /** `srvr` does not read zxid and count at the same moment, so a second poll must show the same figures. */
  sign(serving: readonly MemberView[]): DivergenceSign | null {
    const figures = serving.map(({ zxid, nodeCount }) => `${zxid} ${nodeCount}`).join();
    const polledMs = serving.map(({ polledAtMs }) => polledAtMs ?? 0);
    if (this.#seen?.figures !== figures) this.#seen = { figures, sinceMs: Math.max(...polledMs) };
    const [first] = serving;
    if (!first?.zxid || Math.min(...polledMs) <= this.#seen.sinceMs || keeperReleaseOf(serving) !== null)
      return null;
    // Versions count their own znodes differently.
    const isComparable = serving.every(
      ({ zxid, version, nodeCount }) =>
        zxid === first.zxid && version === first.version && nodeCount !== null,
    );
    const { odd, isTie } = outliers(serving, ({ nodeCount }) => nodeCount);
    if (!isComparable || odd.length === 0) return null;
    const counts = serving.map(({ name, nodeCount }) => `${name} ${nodeCount}`).join(', ');
    return { kind: 'counts', zxid: first.zxid, counts, odd: isTie ? [] : odd };
  }
}
