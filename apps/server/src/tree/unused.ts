import type { OwningApplication } from '@vivarium/applications';
import { nameOf, parentOf, type Stat } from '@vivarium/jute';
import type { ChangeTimes } from './listing/change-times.ts';
import { isSession } from './node-kind.ts';

/** Number of similar siblings from which empty parents count as what locks leave behind. */
export const SIBLINGS_MIN = 100;

export interface NodeWithStat {
  readonly path: string;
  readonly stat: Stat;
}

/** `unused`, or why a znode stays. The names are those of a clean-up's counts. */
export type UsageVerdict = 'unused' | 'inUse' | 'managed' | 'maybeManaged' | 'notLock' | 'recent' | 'undated';

export interface UnusedRule {
  readonly days: number;
  /** Accepts every old znode without children, not only what locks leave behind. A person must have chosen this. */
  readonly anyChildless?: boolean | undefined;
}

/** Decides which znodes are unused. Clean-up and the health rules share it, so that advice and action agree. */
export class UsageEvaluator {
  readonly #rule: UnusedRule;
  readonly #times: ChangeTimes;
  readonly #readAtMs: number;
  /** Number of possible lock parents, by family. */
  readonly #families = new Map<string, number>();

  constructor(rule: UnusedRule, times: ChangeTimes, readAtMs: number) {
    this.#rule = rule;
    this.#times = times;
    this.#readAtMs = readAtMs;
  }

  /** Counts a znode among its siblings; call it for all before judging any. In a sample, one stands for `weight`. */
  see({ path, stat }: NodeWithStat, weight = 1): void {
    if (!isEmptyParent(stat)) return;
    const family = familyOf(path);
    this.#families.set(family, (this.#families.get(family) ?? 0) + weight);
  }

  /** Whether a znode looks like the parent of a lock, in use or not: one of many similar ones without data. */
  isLockParent({ path, stat }: NodeWithStat): boolean {
    return isEmptyParent(stat) && (this.#families.get(familyOf(path)) ?? 0) >= SIBLINGS_MIN;
  }

  verdictOf(node: NodeWithStat, owner: OwningApplication | null): UsageVerdict {
    const { stat } = node;
    if (stat.numChildren > 0 || isSession(BigInt.asUintN(64, stat.ephemeralOwner))) return 'inUse';
    if (owner !== null) return whyOwned(owner);
    if (this.#rule.anyChildless !== true && !this.isLockParent(node)) return 'notLock';
    const isOld = this.#times.isUnchanged(stat, this.#rule.days, this.#readAtMs);
    return isOld === null ? 'undated' : isOld ? 'unused' : 'recent';
  }
}

export function whyOwned({ isKnown }: OwningApplication): 'managed' | 'maybeManaged' {
  return isKnown ? 'managed' : 'maybeManaged';
}

/** Returns a key that siblings share if their names differ only in numbers and ids, as `order-17` and `order-4f2a` do. */
export function familyOf(path: string): string {
  const pattern = nameOf(path).replace(/[a-z\d]+/gi, (word) => (/\d|^[a-f]{4,}$/i.test(word) ? '#' : word));
  return `${parentOf(path)}/${pattern}`;
}

/** Whether a znode has no data, and has or once had children. */
function isEmptyParent({ dataLength, cversion, numChildren }: Stat): boolean {
  return dataLength === 0 && (cversion !== 0 || numChildren > 0);
}
