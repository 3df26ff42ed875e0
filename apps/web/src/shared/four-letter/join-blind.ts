import type { BlindSpot } from '@vivarium/contract';
import type { Reason } from '@vivarium/timeline';

/** Four-letter commands that went unanswered by the same set of members. They are shown in one sentence. */
export interface JoinedBlind {
  readonly words: readonly string[];
  readonly ids: readonly number[];
  readonly cause: string;
  readonly reason: Reason;
  /** One `4lw.commands.whitelist` line that allows all these commands. Separate lines would override each other. */
  readonly line: string | null;
}

interface BlindWord {
  readonly word: string;
  readonly cause: string;
  readonly reason: Reason;
  readonly line: string | null;
  readonly ids: number[];
}

/** Merges reports of unanswered four-letter commands: by command, and then by the set of affected members. */
export function joinBlind(blind: readonly BlindSpot[]): JoinedBlind[] {
  const byWord = new Map<string, BlindWord>();
  for (const { member, word, cause, reason, line } of blind) {
    const key = `${word} ${line ?? cause}`;
    const known = byWord.get(key);
    if (known === undefined) byWord.set(key, { word, cause, reason, line, ids: [member] });
    else if (!known.ids.includes(member)) known.ids.push(member);
  }
  const joined = new Map<string, JoinedBlind>();
  for (const { word, cause, reason, line, ids } of byWord.values()) {
    const key = line === null ? `${ids.join(',')} ${cause}` : ids.join(',');
    const known = joined.get(key);
    if (known === undefined) joined.set(key, { words: [word], ids, cause, reason, line });
    else {
      const lines = line === null || line === known.line ? line : mergeLines(known.line, line);
      joined.set(key, { ...known, words: [...known.words, word], line: lines });
    }
  }
  return [...joined.values()];
}

export const WHITELIST_KEY = '4lw.commands.whitelist=';

/** Returns one whitelist line that allows the commands of both. */
export function mergeLines(one: string | null, other: string | null): string {
  const words = [one, other].flatMap((line) => (line ?? '').slice(WHITELIST_KEY.length).split(', '));
  return `${WHITELIST_KEY}${[...new Set(words)].join(', ')}`;
}
