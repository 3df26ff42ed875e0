import { formatTook } from '../../shared/i18n/format.ts';
import type { Translate } from '../../shared/i18n/language.ts';
import type { Answers } from './answers.ts';
import type { ChartName, Question } from './chart-kinds.ts';
import type { MetricsTranslate } from './en.ts';
import { momentText } from './time-ticks.ts';
import type { TimeWindow } from './time-window.ts';
import { valueText } from './value-text.ts';

/** Conclusion shown with a group of charts: a short, highlighted verdict and its explanation. */
export interface AnswerText {
  readonly tone: 'good' | 'bad' | 'plain';
  readonly short: string;
  readonly more: string;
  /** Znode path to show before the text. */
  readonly path?: string;
}

export interface Words {
  readonly mt: MetricsTranslate;
  readonly t: Translate;
  readonly window: TimeWindow;
}

type Tell = { readonly [Q in Question]: (answer: Answers[Q], words: Words) => AnswerText };

const plain = (more: string): AnswerText => ({ tone: 'plain', short: '', more });

const TELL: Tell = {
  pace(answer, { mt, t, window }) {
    switch (answer.is) {
      case 'unknown':
        return plain(mt('unknown'));
      case 'leaderless':
        return { tone: 'bad', short: mt('no'), more: mt('pace.leaderless') };
      case 'fine': {
        const { gap } = answer;
        const more =
          gap === null
            ? mt('pace.fine')
            : mt('pace.gap', { took: formatTook(gap.ms, t), time: momentText(gap.atMs, window) });
        return { tone: 'good', short: mt('yes'), more };
      }
      default:
        return { tone: 'bad', short: mt('no'), more: mt(`pace.${answer.is}`, { ...answer }) };
    }
  },
  slow(answer, { mt, t, window }) {
    if (answer.is === 'unknown') return plain(mt('unknown'));
    const ms = valueText(answer.ms, 'ms', t);
    if (answer.is === 'fine')
      return { tone: 'good', short: mt('slow.nobody'), more: mt('slow.fine', { ms }) };
    const { member } = answer;
    const short =
      answer.is === 'slow'
        ? mt('slow.now', { member })
        : mt('slow.was', { member, time: momentText(answer.untilMs, window) });
    return { tone: 'bad', short, more: mt(`slow.${answer.why}`, { ms }) };
  },
  growth(answer, { mt }) {
    if (answer.is === 'unknown') return plain(mt('unknown'));
    if (answer.is === 'subtree')
      return { ...plain(mt('growth.subtree', { n: answer.perDay })), path: answer.path };
    return plain('n' in answer ? mt('growth.znodes', { n: answer.n }) : mt('growth.fine'));
  },
  limits(answer, { mt }) {
    if (answer.is === 'unknown') return plain(mt('limits.unknown'));
    const { member, percent } = answer;
    const what = whatText(answer.what, mt);
    return answer.is === 'near'
      ? { tone: 'bad', short: mt('yes'), more: mt('limits.near', { what, member, percent }) }
      : { tone: 'good', short: mt('no'), more: mt('limits.fine', { what, percent }) };
  },
};

export function answerText<Q extends Question>(question: Q, answer: Answers[Q], words: Words): AnswerText {
  return TELL[question](answer, words);
}

/**
 * Returns the heading of the Metrics page: whether the ensemble keeps up with its load, and the most important other
 * finding.
 */
export function summaryText(
  { pace, slow, limits }: Answers,
  { mt, window }: Words,
): readonly [string, string] {
  const isBad = pace.is === 'waiting' || pace.is === 'behind' || pace.is === 'leaderless';
  const first = pace.is === 'unknown' ? mt('unknown') : mt(isBad ? 'sum.bad' : 'sum.fine');
  if (slow.is === 'slow')
    return [first, mt(slow.why === 'disk' ? 'sum.slowDisk' : 'sum.slow', { member: slow.member })];
  if (limits.is === 'near') return [first, mt('sum.limit', { what: whatText(limits.what, mt) })];
  if (slow.is === 'was') {
    const fill = { member: slow.member, time: momentText(slow.untilMs, window) };
    return [first, mt(slow.why === 'disk' ? 'sum.wasDisk' : 'sum.was', fill)];
  }
  return [first, slow.is === 'fine' ? mt('sum.quiet') : ''];
}

function whatText(what: ChartName, mt: MetricsTranslate): string {
  if (what === 'busiestHost' || what === 'largestZnodeBytes') return mt(`what.${what}`);
  return mt('what.openFiles');
}
