import type { BlindSpot } from '@vivarium/contract';
import { englishReason, type Reason } from '@vivarium/timeline';

/** Four-letter commands that went unanswered by the same set of members. They are shown in one sentence. */
export interface JoinedBlind {
  readonly words: readonly string[];
  readonly ids: readonly number[];
  readonly reason: Reason;
  /** Whether a line of configuration would allow the commands. */
  readonly isBlocked: boolean;
}

interface BlindWord {
  readonly word: string;
  readonly reason: Reason;
  readonly line: string | null;
  readonly ids: number[];
}

/** Merges reports of unanswered four-letter commands: by command, and then by the set of affected members. */
export function joinBlind(blind: readonly BlindSpot[]): JoinedBlind[] {
  const byWord = new Map<string, BlindWord>();
  for (const { member, word, reason, line } of blind) {
    const key = `${word} ${line === null ? englishReason(reason) : ''}`;
    const existing = byWord.get(key);
    if (existing === undefined) byWord.set(key, { word, reason, line, ids: [member] });
    else if (!existing.ids.includes(member)) existing.ids.push(member);
  }
  const joined = new Map<string, JoinedBlind>();
  for (const { word, reason, line, ids } of byWord.values()) {
    const key = line === null ? `${ids.join(',')} ${englishReason(reason)}` : ids.join(',');
    const existing = joined.get(key);
    if (existing === undefined) joined.set(key, { words: [word], ids, reason, isBlocked: line !== null });
    else joined.set(key, { ...existing, words: [...existing.words, word] });
  }
  return [...joined.values()];
}
