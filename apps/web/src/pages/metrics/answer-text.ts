import type { LocalText } from '@vivarium/contract';
import { outageText } from '../../shared/failover/outage-text.ts';
import { needsAction } from '../../shared/health/findings.ts';
import type { Translate } from '../../shared/i18n/language.ts';
import { spanText } from '../../shared/i18n/span-text.ts';
import { type Answer, answerOf, type Checks, type Recorded } from './answers.ts';
import type { Question } from './chart-kinds.ts';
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
  readonly local: (text: LocalText) => string;
  readonly window: TimeWindow;
}

/** Findings that an answer names; the Health page has all. */
const NAMED_MAX = 2;

/** @param checks null for a range in the past, about which the checks say nothing */
export function answerText(
  question: Question,
  checks: Checks | null,
  recorded: Recorded,
  words: Words,
): AnswerText {
  const { mt, t } = words;
  const answer = checks === null ? null : answerOf(question, checks);
  if (answer?.is === 'found') return foundText(question, answer, words);
  const seen = recordedText(question, recorded, words);
  if (seen !== null && (answer === null || question === 'growth')) return seen;
  if (answer === null) return plain(mt('past'));
  if (question === 'growth') return plain(mt('unknown'));
  const parts = [seen?.short ?? '', seen?.more ?? '', checksText(answer, words)];
  const more = parts.filter((part) => part !== '').join(t('between.sentences'));
  return answer.is === 'fine'
    ? { tone: 'good', short: mt(`fine.${question}`), more }
    : { tone: 'plain', short: mt(answer.passed.length > 0 ? 'partly' : 'unknown'), more };
}

const plain = (more: string): AnswerText => ({ tone: 'plain', short: '', more });

function foundText(question: Question, { findings }: Answer, { mt, t, local }: Words): AnswerText {
  const problems = findings.filter(needsAction);
  const listed = problems.length > 0 ? problems : findings;
  const sentences = listed
    .slice(0, NAMED_MAX)
    .map(({ text, mute }) => mt(mute === null ? 'finding' : 'finding.muted', { text: local(text) }));
  if (listed.length > NAMED_MAX) sentences.push(mt('finding.more', { n: listed.length - NAMED_MAX }));
  const between = t('between.sentences');
  if (problems.length === 0) return plain(sentences.join(between));
  const yesOrNo = question === 'pace' ? [mt('no')] : question === 'limits' ? [mt('yes')] : [];
  const [short = '', ...more] = [...yesOrNo, ...sentences];
  return { tone: 'bad', short, more: more.join(between) };
}

/** Names the checks that could not run, or else those that passed. */
function checksText({ passed, unchecked }: Answer, { mt, t, local }: Words): string {
  const named = unchecked.length > 0 ? unchecked : passed;
  if (named.length === 0) return '';
  const checks = named.map(({ title }) => local(title)).join(t('between.items'));
  return mt(unchecked.length > 0 ? 'unchecked' : 'passed', { checks });
}

function recordedText(question: Question, recorded: Recorded, { mt, t, window }: Words): AnswerText | null {
  const { gap, slowDisk, subtree, znodes } = recorded;
  if (question === 'pace' && gap !== null) {
    const took = outageText({ gapMs: gap.ms, gapBoundsMs: gap.boundsMs }, t) ?? '';
    return plain(mt('pace.gap', { took, time: momentText(gap.atMs, window) }));
  }
  if (question === 'slow' && slowDisk !== null) {
    const short = mt('slow.was', { member: slowDisk.member, time: momentText(slowDisk.untilMs, window) });
    return { tone: 'bad', short, more: mt('slow.disk', { ms: valueText(slowDisk.ms, 'ms', t) }) };
  }
  if (question !== 'growth') return null;
  if (subtree !== null) return { ...plain(mt('growth.subtree', { n: subtree.perDay })), path: subtree.path };
  if (znodes === null) return null;
  const { n, spanMs } = znodes;
  const way = n > 0 ? 'grew' : n < 0 ? 'shrank' : 'same';
  return plain(mt(`growth.${way}`, { n: Math.abs(n), span: spanText(spanMs, mt) }));
}

/** Returns the heading of the Metrics page: the worst problem, or else whether the ensemble keeps up with its load. */
export function summaryText(
  checks: Checks | null,
  { slowDisk }: Recorded,
  { mt, local, window }: Words,
): readonly [string, string] {
  const [worst, ...others] = checks?.findings.filter(needsAction) ?? [];
  if (worst !== undefined)
    return [
      mt('finding', { text: local(worst.text) }),
      others.length === 0 ? '' : mt('finding.more', { n: others.length }),
    ];
  const was =
    slowDisk && mt('sum.wasDisk', { member: slowDisk.member, time: momentText(slowDisk.untilMs, window) });
  if (checks === null) return [was ?? mt('sum.past'), ''];
  const isFine = (question: Question): boolean => answerOf(question, checks).is === 'fine';
  return [mt(isFine('pace') ? 'sum.fine' : 'sum.unknown'), was ?? (isFine('slow') ? mt('fine.slow') : '')];
}
