import type { StateName } from '../model/condition.ts';

/** Whether a state lasts, lasted at some time, or began then. */
export type Tense = 'are' | 'were' | 'became';

/** The words after one member's name, and those after several names if they differ. */
type Predicate = readonly [one: string, several?: string];

/** The words for each state in one language. Headings, lanes, events, stories, findings and `status` all use them. */
export type StateWords = Readonly<
  Record<StateName, { readonly label: string } & Readonly<Record<Tense, Predicate>>>
>;

/** Returns a clause such as "zk1 and zk2 are down". `names` are those of `count` members. */
export function stateClause(
  words: StateWords,
  name: StateName,
  tense: Tense,
  names: string,
  count = 1,
): string {
  const [one, several = one] = words[name][tense];
  return `${names} ${count === 1 ? one : several}`;
}
