import { Samples } from '@vivarium/base';
import type { MemberView } from '@vivarium/contract';
import { parseMntr, readNumber } from '@vivarium/observe';
import { memoized } from '../../base/memoized.ts';
import type { Collector } from '../engine/collector.ts';
import { blockedCommandGap, slowAdmin } from './command.ts';
import { type MemberAnswer, withHistory } from './member-history.ts';
import { hasJustReturned, isAwaited, isServing, unansweredGaps } from './status.ts';

/** An answer to `mntr`. Names begin with `zk_`. */
export type Metrics = ReadonlyMap<string, string>;

/**
 * The metrics of each serving member, with a history of at least 80 s. It sends nothing: the status poll asks every
 * 24 s, and every 2 to 4 s for embedded members and in `vivarium doctor`.
 */
export const mntr: Collector<readonly MemberAnswer<Metrics>[]> = {
  name: 'mntr',
  cost: 'none',
  open({ source: { status, sessions } }) {
    const samples = new Samples<Metrics>({ maxSamples: 10, apartMs: 10_000 });
    const parsed = memoized(({ text }: { readonly text: string }, member: MemberView, atMs: number) =>
      withHistory(samples, member, { atMs, value: parseMntr(text) }),
    );
    return {
      everyMs: 0,
      read({ nowMs, pace }) {
        const { members } = status.viewModel.view();
        const answers = members.map((member) => ({ member, answer: status.mntr(member.id) }));
        const value = answers.flatMap(({ member, answer }) => {
          if (answer?.outcome !== 'text' || !isServing(member)) return [];
          const { id, name, address } = member;
          return [{ ...parsed(answer, member, nowMs), member: { id, name, address } }];
        });
        const others = answers.filter(({ member }) => !value.some((each) => each.member.id === member.id));
        const refusing = others.flatMap(({ member, answer }) =>
          answer?.outcome === 'not-whitelisted' ? member : [],
        );
        const slow = others.flatMap(({ member, answer }) =>
          answer?.outcome === 'timeout' && answer.reason.code === 'slowAdmin' && isServing(member)
            ? member
            : [],
        );
        const silent = others.flatMap(({ member }) =>
          [...refusing, ...slow].includes(member) ? [] : member,
        );
        // A member that has just begun to serve gets `mntr` in one of the next polls.
        const isComing = (member: MemberView): boolean =>
          isServing(member) &&
          member.isPolled !== false &&
          ((status.mntr(member.id)?.outcome ?? 'not-serving') === 'not-serving' ||
            hasJustReturned(member, nowMs));
        const isPending = silent.every((member) => isAwaited(member) || isComing(member));
        const gaps = [
          ...blockedCommandGap('mntr', refusing, sessions.fourLetter, pace),
          ...slowAdmin(slow),
          ...unansweredGaps('mntr', silent).map((gap) => ({
            ...gap,
            isPending,
            wasOut: isPending && gap.code === 'unanswered',
          })),
        ];
        return value.length === 0 ? { gaps } : { value, gaps };
      },
    };
  },
};

/** Returns the metric `zk_<name>`; null if it is missing, or negative, which means unknown. */
export function metric(metrics: Metrics, name: string): number | null {
  const value = readNumber(metrics.get(`zk_${name}`));
  return value === null || value < 0 ? null : value;
}

/** Returns the count or the sum of a summary such as `fsynctime`, under its name with either metrics provider. */
export function summaryMetric(metrics: Metrics, name: string, part: 'count' | 'sum'): number | null {
  return metric(metrics, `${part === 'count' ? 'cnt' : 'sum'}_${name}`) ?? metric(metrics, `${name}_${part}`);
}
