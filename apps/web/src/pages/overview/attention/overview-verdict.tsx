import type { Finding } from '@vivarium/contract';
import { useShortText } from '../../../shared/health/finding-parts.tsx';
import { useTranslate } from '../../../shared/i18n/language.ts';
import {
  useAbsenceSentence,
  useHeadingShowsOutage,
  useOutageSentence,
} from '../../../shared/member/outage-sentence.ts';
import { useServingSentence } from '../../../shared/member/use-serving-sentence.ts';
import css from './attention.module.css';

const MEMBER_RULES = ['member-silent', 'not-serving'];

/** Heading of the Overview: the outage, the worst urgent finding, or else who is missing, who serves and who leads. */
export function OverviewVerdict({ problems }: { readonly problems: readonly Finding[] }) {
  const t = useTranslate();
  const local = useShortText();
  const serving = useServingSentence() ?? t('nav.overview');
  const urgent = problems.find(({ level }) => level === 'now');
  const outage = useOutageSentence();
  useHeadingShowsOutage(outage !== null);
  const absence = useAbsenceSentence();
  const members = absence === null ? serving : absence + t('between.sentences') + serving;
  // Such a finding names only one of the members.
  const isOfMembers = urgent === undefined || (absence !== null && MEMBER_RULES.includes(urgent.rule));
  const text = outage ?? (isOfMembers ? members : local(urgent.text));
  return (
    <div className="heading">
      <h1 className={css.verdict} data-urgent={outage !== null || urgent !== undefined} title={text}>
        <strong>{text}</strong>
      </h1>
    </div>
  );
}
