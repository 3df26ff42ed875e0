import type { EnsembleView, MemberView } from '@vivarium/contract';
import { isAnswering, isOut, isPartlySeen, isVoter, Quorum } from '@vivarium/timeline';
import type { Translate } from '../../../shared/i18n/language.ts';
import type { AttentionTranslate } from './en.ts';

/** Whether the voters that run are too few for a quorum. */
export function lacksVoters(ensemble: EnsembleView | null): boolean {
  if (ensemble === null || isPartlySeen(ensemble.standing.verdict)) return false;
  const { members } = ensemble;
  return !new Quorum(members).holds(members.filter((each) => !isOut(each)));
}

/** The voters of an ensemble that has lost its quorum. */
interface Voters {
  readonly voters: number;
  readonly needed: number;
  readonly answering: number;
  readonly silent: readonly { readonly id: number; readonly name: string }[];
}

/**
 * Says how many of the silent voters must be started to regain a quorum. Returns null if no voter is silent, or
 * enough of them run. Starting one of the `observers` would not help.
 */
export function startAdvice(
  { voters, needed, answering, silent }: Voters,
  observers: readonly number[],
  tAttention: AttentionTranslate,
  t: Translate,
): { readonly title: string; readonly text: string } | null {
  const names = silent.filter(({ id }) => !observers.includes(id)).map(({ name }) => name);
  const last = names.at(-1);
  const n = needed - answering;
  if (last === undefined || n <= 0) return null;
  if (n > 1)
    return {
      title: tAttention('outage.start.some', { n, names: names.join(t('between.items')) }),
      text: tAttention('outage.start.more', { n, needed, voters }),
    };
  const others = names.slice(0, -1).join(t('between.items'));
  return {
    title: tAttention('outage.start', {
      names: others === '' ? last : others + tAttention('outage.or') + last,
    }),
    text: tAttention('outage.start.one', { needed, voters }),
  };
}

/** Like `startAdvice`, for an ensemble with groups or weights, where it matters which voters are started. */
export function weightedAdvice(
  members: readonly MemberView[],
  tAttention: AttentionTranslate,
  t: Translate,
): ReturnType<typeof startAdvice> {
  const quorum = new Quorum(members);
  const up = members.filter(isAnswering);
  const down = members.filter((each) => isOut(each) && isVoter(each));
  if (down.length === 0 || quorum.holds(up)) return null;
  const enough = down.filter((each) => quorum.holds([...up, each]));
  const names = (enough.length > 0 ? enough : down).map(({ name }) => name);
  const title = tAttention('outage.start', {
    names: names.join(enough.length > 0 ? tAttention('outage.or') : t('between.items')),
  });
  return { title, text: tAttention('outage.start.weighted') };
}
