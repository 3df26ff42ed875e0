import { NOTICES_KEPT, NOTICES_KEPT_MS, type NoticeFacts, type NoticeView } from '@vivarium/contract';
import { isWithin } from '@vivarium/jute';

/** Lists important events, newest first. A repeated event is one line with a count. */
export class NoticeList {
  #notices: readonly NoticeView[];

  constructor(notices: readonly NoticeView[] = []) {
    this.#notices = notices;
  }

  get all(): readonly NoticeView[] {
    return this.#notices;
  }

  add(facts: NoticeFacts, atMs: number): void {
    const key = keyOf(facts);
    const known = this.#notices.find((each) => keyOf(each.facts) === key);
    const id = Math.max(0, ...this.#notices.map((each) => each.id)) + 1;
    const notice = { id, atMs, firstAtMs: known?.firstAtMs ?? atMs, count: (known?.count ?? 0) + 1, facts };
    this.#notices = [
      notice,
      ...this.#notices.filter((each) => each !== known && !isPartOf(each.facts, facts)),
    ]
      .filter((each) => atMs - each.atMs < NOTICES_KEPT_MS)
      .sort((a, b) => b.atMs - a.atMs)
      .slice(0, NOTICES_KEPT);
  }
}

/** Whether both events are deleted subtrees, the first within the second. A long deletion reports its parts first. */
function isPartOf(part: NoticeFacts, whole: NoticeFacts): boolean {
  return part.what === 'subtreeDeleted' && whole.what === 'subtreeDeleted' && isWithin(part.path, whole.path);
}

/** Returns a key for merging events: all repeats of the same event have the same key. */
function keyOf(facts: NoticeFacts): string {
  switch (facts.what) {
    case 'elected':
      // Include the epoch, so that separate elections are not merged into one line.
      return `elected ${facts.epoch ?? ''} ${facts.name}`;
    case 'quorumLost':
    case 'suspended':
    case 'unobserved':
    case 'treeLost':
      return facts.what;
    case 'memberDown':
      return `${facts.isUnobserved ? 'memberUnreachable' : facts.what} ${facts.name}`;
    case 'memberBack':
      return `${facts.what} ${facts.name}`;
    case 'joined':
    case 'left':
      return `${facts.what} ${facts.path} ${facts.name}`;
    case 'roleTaken':
    case 'configured':
    case 'subtreeDeleted':
      return `${facts.what} ${facts.path}`;
    case 'written':
      return `written ${facts.op} ${facts.path}`;
    case 'controlled':
      return `controlled ${facts.op} ${facts.about}`;
  }
}
