import { type StateName, type StateWords, stateClause, type Tense } from '@vivarium/timeline';
import type { Message } from './message.ts';

type StateMessages = Record<`glyph.${StateName}` | `members.${Tense}.${StateName}`, Message>;

const TENSES: readonly Tense[] = ['are', 'were', 'became'];

/** Returns the words for the states of members, which the server uses too, as messages of the page. */
export function stateMessages(words: StateWords): StateMessages {
  const entries = (Object.keys(words) as StateName[]).flatMap((name): [string, Message][] => [
    [`glyph.${name}`, words[name].label],
    ...TENSES.map((tense): [string, Message] => [
      `members.${tense}.${name}`,
      ({ names, n = 1 }) => stateClause(words, name, tense, String(names), Number(n)),
    ]),
  ]);
  return Object.fromEntries(entries) as StateMessages;
}
