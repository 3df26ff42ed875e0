import type { Finding } from '@vivarium/contract';
import { useMissingClientsSentence } from '../../../shared/failover/use-missing-clients.ts';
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

/** Heading of the Overview: the outage, or else missing clients and the worst urgent finding or who serves and leads. */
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
  const missing = useMissingClientsSentence();
  const present = isOfMembers ? members : local(urgent.text);
  // Missing clients come first, because the heading is cut after one line.
  const text = outage ?? (missing === null ? present : missing + t('between.sentences') + present);
  const isUrgent = outage !== null || urgent !== undefined || missing !== null;
  return (
    <div className="heading">
      <h1 className={css.verdict} data-urgent={isUrgent} title={text}>
        <strong>{text}</strong>
      </h1>
    </div>
  );
}
