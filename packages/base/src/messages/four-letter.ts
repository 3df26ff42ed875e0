import type { BlindSpot } from '@vivarium/contract';
import { englishReason, type Reason } from '@vivarium/timeline';
import type { Catalogue, Fill } from '../message.ts';

/** The messages about unanswered four-letter commands, for pages and commands. */
export const FOUR_LETTER_EN = {
  refused: ({ member, word }) => `Blocked on ${member}: ${word}.`,
  silent: ({ member, word, cause }) => `${member} did not respond to ${word}: ${cause}`,
  unasked: ({ member, word, cause }) => `Vivarium did not send ${word} to ${member}: ${cause}`,
} satisfies Catalogue;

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

/** Says which members left which commands unanswered, and why. */
export function blindText(
  { reason: { code }, isBlocked }: JoinedBlind,
  facts: { readonly member: string; readonly word: string; readonly cause: string },
  t: (key: keyof typeof FOUR_LETTER_EN, fill: Fill) => string,
): string {
  if (isBlocked) return t('refused', facts);
  // These two limit an answer that the member gave.
  if (code === 'watchesIncomplete' || code === 'membersUnknown') return facts.cause;
  return t(code === 'memberNotPolled' ? 'unasked' : 'silent', facts);
}
