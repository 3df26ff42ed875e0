import { EARLY_MS, LATE_MS, type PersonAction } from '../../store/person-actions.ts';

export const QUOTAS = '/zookeeper/quota';
/**
 * Maximum delay between an audit record and its transaction, ms, for sessions that are not known to be the dashboard's.
 * The dashboard's shell uses such a session. Known sessions get the longer `LATE_MS`.
 */
const SHELL_MS = 1_000;

/** Finds the person who caused a transaction, by matching its path, operation and time against the audit log. */
export class ActionFinder {
  readonly #byPath = new Map<string, PersonAction[]>();
  /** The seconds (Unix time) that are close to an audited write. Only a transaction in one of them can match. */
  readonly #seconds = new Set<number>();
  #second = Number.NaN;
  #isNear = false;

  constructor(actions: readonly PersonAction[]) {
    for (const action of actions) {
      if (action.kind !== 'write' || action.path === null) continue;
      const path = action.op === 'setQuota' ? QUOTAS : action.path;
      const existing = this.#byPath.get(path);
      if (existing === undefined) this.#byPath.set(path, [action]);
      else existing.push(action);
      for (let ms = action.atMs - EARLY_MS; ms <= action.atMs + LATE_MS + 999; ms += 1_000)
        this.#seconds.add(Math.floor(ms / 1_000));
    }
  }

  /** Whether any audited write is close to this time. Use it as a cheap check before looking up the path. */
  isNear(timeMs: number): boolean {
    const second = Math.floor(timeMs / 1_000);
    if (second !== this.#second) {
      this.#second = second;
      this.#isNear = this.#seconds.has(second);
    }
    return this.#isNear;
  }

  /** Returns the audited action that caused a transaction, and removes it so that it cannot match twice. */
  claim(path: string, op: string, timeMs: number, isOwn: boolean): PersonAction | null {
    const isQuota = path.startsWith(`${QUOTAS}/`);
    const actions = this.#byPath.get(isQuota ? QUOTAS : path) ?? [];
    const latest = isOwn ? LATE_MS : SHELL_MS;
    const index = actions.findIndex((action) => {
      const lateMs = timeMs - action.atMs;
      if (lateMs > latest || lateMs < -EARLY_MS) return false;
      return isQuota || action.op === op || action.op === 'multi';
    });
    const action = actions[index] ?? null;
    // Do not remove a `setQuota` action: it writes several znodes, so it can match several transactions.
    if (action !== null && !isQuota) actions.splice(index, 1);
    return action;
  }
}
