import type { Finding } from '@vivarium/contract';
import type { ReactNode } from 'react';
import { useShortText } from '../../../shared/health/finding-parts.tsx';
import { useTranslate } from '../../../shared/i18n/language.ts';
import {
  useAbsenceSentence,
  useHeadingShowsQuorum,
  useOutageSentence,
} from '../../../shared/member/outage-sentence.ts';
import { useServingSentence } from '../../../shared/member/use-serving-sentence.ts';
import { useStream } from '../../../shared/stores/stream-store.ts';
import css from './attention.module.css';
import { useAttentionTexts } from './en.ts';

const MEMBER_RULES = ['member-silent', 'not-serving'];

/** Heading of the Overview: the outage, or else a low client total and the worst problem or who serves. */
export function OverviewVerdict({
  problems,
  tools,
}: {
  readonly problems: readonly Finding[];
  readonly tools?: ReactNode;
}) {
  const t = useTranslate();
  const local = useShortText();
  const tAttention = useAttentionTexts();
  const serving = useServingSentence({ namesLeader: false }) ?? t('nav.overview');
  const isUnobserved = useStream(({ ensemble }) => ensemble?.standing.verdict.kind === 'unreachable');
  // While no member answers, an application's problem is only its last known state.
  const current = isUnobserved
    ? problems.filter(({ subject }) => subject.application === undefined)
    : problems;
  const urgent = current.find(({ level }) => level === 'now');
  const outage = useOutageSentence();
  const absence = useAbsenceSentence();
  useHeadingShowsQuorum(outage !== null);
  const n = new Set(current.flatMap(({ subject }) => subject.application ?? [])).size;
  // Such a finding names only one of the members.
  const isOfMembers = urgent === undefined || (absence !== null && MEMBER_RULES.includes(urgent.rule));
  const present = isOfMembers
    ? [absence, serving, n > 0 && tAttention('applications', { n })]
    : [local(urgent.text)];
  const text = outage ?? present.filter(Boolean).join(t('between.sentences'));
  return (
    <div className={`heading ${css.heading}`}>
      <h1 title={text}>{text}</h1>
      {tools}
    </div>
  );
}
