import { NOTICES_KEPT, NOTICES_KEPT_MS, type NoticeFacts, type NoticeView } from '@vivarium/contract';
import { isWithin } from '@vivarium/jute';

/** An important event. With `count`, it stands for that many repeats since `firstAtMs`. */
export type CountedNotice = Pick<NoticeView, 'facts' | 'atMs'> &
  Partial<Pick<NoticeView, 'count' | 'firstAtMs'>>;

/** Folds important events into lines: a repeated event is one line with a count. */
export class NoticeList {
  readonly #lines = new Map<string, NoticeView>();
  #lastId = 0;
  #latestMs = 0;

  /** Takes events in the order in which they were recorded. */
  constructor(events: readonly CountedNotice[] = []) {
    for (const { facts, atMs, count, firstAtMs } of events) this.add(facts, atMs, count, firstAtMs);
  }

  /** The lines of the week before the latest event, newest first. */
  get all(): readonly NoticeView[] {
    this.#trim();
    return this.#sorted();
  }

  add(facts: NoticeFacts, atMs: number, count = 1, firstAtMs = atMs): void {
    const key = keyOfNotice(facts);
    const last = this.#lines.get(key);
    const previous =
      last !== undefined && atMs - last.atMs < NOTICES_KEPT_MS ? last : { count: 0, firstAtMs };
    if (facts.what === 'subtreeDeleted')
      for (const [other, line] of this.#lines) if (isPartOf(line.facts, facts)) this.#lines.delete(other);
    if (facts.what === 'memberDown') this.#takeBack(facts.name, atMs, key);
    if (facts.what === 'elected') this.#lines.delete(keyOfNotice({ ...facts, name: '' }));
    const id = last?.id ?? ++this.#lastId;
    this.#latestMs = atMs;
    // A correction of a fault, or the second step of a return, is no repeat.
    const isSame =
      last?.facts.what === 'memberBack'
        ? last.facts.isNotServing === true
        : facts.what === 'memberDown' && last?.atMs === atMs;
    this.#lines.set(key, {
      id,
      atMs,
      firstAtMs: previous.firstAtMs,
      count: Math.max(1, previous.count + (isSame ? 0 : count)),
      facts,
    });
    if (this.#lines.size > 2 * NOTICES_KEPT) this.#trim();
  }

  /** Takes a member's fault out of the line that told it in other words than those of `key`. */
  #takeBack(name: string, atMs: number, key: string): void {
    for (const [other, line] of this.#lines) {
      if (other === key || line.atMs !== atMs || line.facts.what !== 'memberDown' || line.facts.name !== name)
        continue;
      if (line.count === 1) this.#lines.delete(other);
      else this.#lines.set(other, { ...line, count: line.count - 1, atMs: line.firstAtMs });
    }
  }

  #sorted(): NoticeView[] {
    return [...this.#lines.values()].sort((a, b) => b.atMs - a.atMs || b.id - a.id);
  }

  #trim(): void {
    for (const [index, { atMs, facts }] of this.#sorted().entries())
      if (index >= NOTICES_KEPT || this.#latestMs - atMs >= NOTICES_KEPT_MS)
        this.#lines.delete(keyOfNotice(facts));
  }
}

/** Whether both events are deleted subtrees, the first within the second. A long deletion reports its parts first. */
function isPartOf(part: NoticeFacts, whole: NoticeFacts): boolean {
  return part.what === 'subtreeDeleted' && whole.what === 'subtreeDeleted' && isWithin(part.path, whole.path);
}

/** Whether the name in an event is a znode's data, which a mask may hide. */
export function isNamedByData(
  facts: NoticeFacts,
): facts is Extract<NoticeFacts, { what: 'roleTaken' | 'lockTaken' }> {
  return facts.what === 'roleTaken' || facts.what === 'lockTaken';
}

/** Returns a key for merging events: all repeats of the same event have the same key. */
export function keyOfNotice(facts: NoticeFacts): string {
  switch (facts.what) {
    case 'elected':
      // Include the epoch, so that separate elections are not merged into one line.
      return `elected ${facts.epoch ?? ''} ${facts.name}`;
    case 'quorumLost':
    case 'quorumBack':
    case 'suspended':
    case 'unobserved':
    case 'treeLost':
      return facts.what;
    case 'clientsCounted':
      return `${facts.what} ${facts.recovery.members.join()} ${facts.recovery.verdict} ${facts.recovery.isFinal}`;
    case 'memberDown':
      return `${facts.isUnobserved ? 'memberUnreachable' : facts.what} ${facts.name}`;
    case 'memberBack':
    case 'memberBehind':
    case 'memberCaughtUp':
    case 'memberRemoved':
      return `${facts.what} ${facts.name}`;
    case 'joined':
    case 'left':
      return `${facts.what} ${facts.path} ${facts.name}`;
    case 'roleTaken':
    case 'lockTaken':
    case 'configured':
    case 'subtreeDeleted':
      return `${facts.what} ${facts.path}`;
    case 'written':
      return `written ${facts.op} ${facts.path}`;
    case 'controlled':
      return `controlled ${facts.op} ${facts.about}`;
  }
}
