import {
  changesOf,
  type EnsembleView,
  isSilent,
  isUnreachable,
  LATE_MS,
  type MemberView,
  type Mode,
  type StateName,
  stateName,
} from '@vivarium/timeline';
import type { StreamHub } from '../../../stream/hub.ts';

interface MemberSnapshot {
  readonly name: string;
  readonly what: 'memberUp' | 'memberDown' | 'memberUnreachable';
  readonly mode: Mode | null;
  readonly state: StateName;
}

/** Adds an entry to the event list when a member goes up, down or out of reach, or changes its mode. */
export class MemberEventPublisher {
  readonly #hub: StreamHub;
  readonly #lastSnapshots = new Map<number, MemberSnapshot>();

  constructor(hub: StreamHub) {
    this.#hub = hub;
  }

  /** Reports each member whose state or mode has changed. A silent member's state changes with the others' answers. */
  update(view: EnsembleView): void {
    for (const member of view.members)
      if (member.mode !== null || member.failure !== null) this.#report(member, view);
  }

  #report(member: MemberView, view: EnsembleView): void {
    const { mode, name, condition } = member;
    const existing = this.#lastSnapshots.get(member.id);
    // An id moves to another name when further members are found.
    const before = existing?.name === name ? existing : undefined;
    const isLate = condition.reason === 'late' && this.#hub.nowMs - (condition.sinceMs ?? 0) >= LATE_MS;
    const isUp = !isSilent(member) && !isLate;
    const what = isUp ? 'memberUp' : isLate || isUnreachable(member) ? 'memberUnreachable' : 'memberDown';
    const state = stateName(condition);
    if (before?.what === what && (isUp ? before.mode === mode : before.state === state)) return;
    this.#lastSnapshots.set(member.id, { name, what, mode, state });
    if (!isUp) {
      const { failure } = member;
      const why = failure === null ? {} : { reason: failure.reason };
      const sinceMs = changesOf(view, member.id).at(-1)?.sinceMs;
      const since = sinceMs === undefined ? {} : { sinceMs };
      this.#hub.addEvent(what, { member: name, condition, ...why, ...since });
      return;
    }
    if (before?.what !== what) this.#hub.addEvent(what, { member: name });
    if (member.isShared === true && mode !== 'looking') return;
    const current = mode === null ? {} : { mode };
    this.#hub.addEvent('modeChanged', { member: name, ...current });
  }
}
