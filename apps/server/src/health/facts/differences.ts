import type { ZooKeeper } from '@vivarium/client';
import { formatEndpoint } from '@vivarium/client';
import type { MemberView } from '@vivarium/contract';
import type { LiveSource } from '../../source/source.ts';
import { clientTree } from '../../tree/client-tree.ts';
import { bulkReader } from '../../tree/tree-reader.ts';
import type { CollectionPace, Collector } from '../engine/collector.ts';
import { localizeCommon } from '../engine/localize.ts';
import { hash } from './commands.ts';
import { compareMembers, type MemberComparison } from './compare-members.ts';
import { CountWatch, compareDigests, type DivergenceSign, mismatchSign } from './data-signs.ts';
import { mntr } from './mntr.ts';
import { isAwaited, isServing } from './status.ts';

/** Znodes to compare, with and without a sign that some differ. Embedded members always get the larger number. */
const BUDGET = { suspected: 20_000, otherwise: 1_000 };
const AGAIN_MS: Readonly<Record<CollectionPace, number>> = {
  rest: 1_800_000,
  watched: 300_000,
  hurried: 60_000,
};
/** A comparison that found nothing is valid this long, ms. */
const VALID_MS = 1_800_000;
const RETRY_MS = 10_000;
const REQUEST_MS = 10_000;

export interface Differences {
  /** Strongest first. */
  readonly signs: readonly DivergenceSign[];
  /** Names of the members whose digests are equal. */
  readonly agreeing: readonly string[];
  readonly comparison: MemberComparison | null;
  readonly isComparing: boolean;
  /** Why the last comparison failed. */
  readonly error: string | null;
}

/**
 * Whether the members hold the same data. Znodes are read at each member only after a sign that they differ, or if
 * digests cannot decide it and somebody has asked for a check. Embedded members have no digests and are nobody's
 * production, so an open page is enough to compare them.
 */
export const differences: Collector<Differences> = {
  name: 'comparison of members',
  cost: 'reads',
  open({ source, index }, follow) {
    const [digests, metrics] = [follow(hash), follow(mntr)];
    const counts = new CountWatch();
    const comparer = new Comparer(source);
    return {
      everyMs: 0,
      close: () => comparer.close(),
      read({ nowMs, pace }) {
        const { members, standing } = source.status.viewModel.view();
        const isOne = standing.verdict.kind === 'led' || standing.verdict.kind === 'leaderUnseen';
        const serving = members.filter((each) => isOne && isServing(each) && each.isShared !== true);
        const answers = digests().value?.filter(({ member }) => serving.some(({ id }) => id === member.id));
        const { sign, names: agreeing } = compareDigests(answers ?? []);
        const all = [sign, counts.sign(serving), mismatchSign(metrics().value ?? [], serving)];
        const signs = all.filter((each) => each !== null);
        const isEarly =
          members.some(isAwaited) || digests().gaps?.some(({ isPending }) => isPending) === true;
        const isEmbedded = serving.every(({ embedded }) => Boolean(embedded));
        const isWanted = pace === 'hurried' || (pace === 'watched' && isEmbedded);
        const isRequested = isWanted && !isEarly && agreeing.length < serving.length;
        if (serving.length > 1 && (pace !== 'rest' || index.readsInBackground))
          comparer.step(serving, {
            nowMs,
            pace,
            isSuspected: signs.length > 0,
            isAsked: isRequested,
            isEmbedded,
          });
        const { comparison, isComparing, error } = comparer;
        const value = { signs, agreeing, comparison, isComparing, error };
        if (comparison === null) return { value };
        return { value, coverage: localizeCommon((t) => t.compared(comparison.znodes, comparison.isWhole)) };
      },
    };
  },
};

interface Occasion {
  readonly nowMs: number;
  readonly pace: CollectionPace;
  readonly isSuspected: boolean;
  readonly isAsked: boolean;
  readonly isEmbedded: boolean;
}

/** Runs comparisons in the background, one at a time, each through a short session at every member. */
class Comparer {
  comparison: MemberComparison | null = null;
  error: string | null = null;
  isComparing = false;
  readonly #source: LiveSource;
  #clients: ZooKeeper[] = [];
  #last = { atMs: Number.NEGATIVE_INFINITY, isSuspected: false, failures: 0 };

  constructor(source: LiveSource) {
    this.#source = source;
  }

  step(serving: readonly MemberView[], { nowMs, pace, isSuspected, isAsked, isEmbedded }: Occasion): void {
    if (this.isComparing) return;
    const { atMs, failures } = this.#last;
    const hasFound = (this.comparison?.differences.length ?? 0) > 0;
    const hasChanged = isSuspected && !this.#last.isSuspected && !hasFound;
    if (hasChanged || (!hasFound && !isSuspected && nowMs - atMs > VALID_MS)) this.comparison = null;
    const compared = this.comparison?.members ?? serving;
    const hasJoined = isEmbedded && serving.some(({ id }) => !compared.some((each) => each.id === id));
    const retryMs = failures > 0 ? RETRY_MS * 2 ** (failures - 1) : hasJoined ? RETRY_MS : Infinity;
    const waitMs = Math.min(AGAIN_MS[pace], retryMs);
    if (!hasChanged && !((isSuspected || hasFound || isAsked) && nowMs - atMs >= waitMs)) return;
    this.#last = { atMs: nowMs, isSuspected, failures };
    void this.#compare(serving, isSuspected || hasFound || isEmbedded ? BUDGET.suspected : BUDGET.otherwise);
  }

  close(): void {
    for (const client of this.#clients.splice(0)) void client.close();
  }

  async #compare(serving: readonly MemberView[], budget: number): Promise<void> {
    const { clients } = this.#source.writer;
    const reached = serving.flatMap((member) => {
      const at = this.#source.status.members.find(({ id }) => id === member.id);
      return at !== undefined && clients.reaches(at) ? [{ member, at }] : [];
    });
    if (reached.length < 2) return;
    this.isComparing = true;
    try {
      const trees = reached.map(({ member: { id, name, address }, at }) => {
        const client = clients.openAt(formatEndpoint(at), { requestDeadlineMs: REQUEST_MS });
        this.#clients.push(client);
        return {
          member: { id, name, address },
          tree: bulkReader(clientTree(() => client)),
          sync: () => client.sync('/'),
        };
      });
      await Promise.all(this.#clients.map((client) => client.connect()));
      this.comparison = await compareMembers(trees, budget);
      this.error = null;
      this.#last.failures = 0;
    } catch (error) {
      this.error = error instanceof Error ? error.message : String(error);
      this.#last.failures += 1;
    } finally {
      this.isComparing = false;
      this.close();
    }
  }
}
