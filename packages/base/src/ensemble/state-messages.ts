import { type StateName, type StateWords, stateClause, type Tense } from '@vivarium/timeline';
import type { Message } from '../message.ts';

type StateMessages = Record<`glyph.${StateName}` | `members.${Tense}.${StateName}`, Message>;

const TENSES: readonly Tense[] = ['are', 'were', 'became'];

/** Returns the words for the states of members, which the server uses too, as messages of the page. */
export function stateMessages(texts: StateWords): StateMessages {
  const entries = (Object.keys(texts) as StateName[]).flatMap((name): [string, Message][] => [
    [`glyph.${name}`, texts[name].label],
    ...TENSES.map((tense): [string, Message] => [
      `members.${tense}.${name}`,
      ({ names, n = 1 }) => stateClause(texts, name, tense, String(names), Number(n)),
    ]),
  ]);
  return Object.fromEntries(entries) as StateMessages;
}
