import { Link } from '@tanstack/react-router';
import type { Finding, PendingProblem } from '@vivarium/contract';
import { useFindingTexts } from '../../../shared/health/en.ts';
import { useShortText, useSpanText } from '../../../shared/health/finding-parts.tsx';
import { isPendingProblem } from '../../../shared/health/findings.ts';
import { currentEnsemble } from '../../../shared/http/address.ts';
import { useClockValue } from '../../../shared/stores/clock.ts';
import { Pane } from '../../../shared/ui/layout/pane.tsx';
import { StatusIcon } from '../../../shared/ui/notes/status.tsx';
import css from './attention.module.css';
import { useAttentionTexts } from './en.ts';

/** The Health page lists the others. */
const SHOWN_MAX = 10;

/** Gives each problem one line, which opens Health. Renders nothing if there are no problems. */
export function AttentionPane({ problems }: { readonly problems: readonly Finding[] }) {
  const t = useAttentionTexts();
  if (problems.length === 0) return null;
  const criticalFirst = problems.toSorted((a, b) => Number(b.level === 'now') - Number(a.level === 'now'));
  const all = (
    <Link to="/c/$conn/health" params={{ conn: currentEnsemble }}>
      {problems.length > SHOWN_MAX ? t('all', { n: problems.length }) : t('open')}
    </Link>
  );
  return (
    <Pane title={t('title')} end={all} className={css.pane}>
      <ul className={css.list}>
        {criticalFirst.slice(0, SHOWN_MAX).map((finding) => (
          <Problem key={finding.id} finding={finding} />
        ))}
      </ul>
    </Pane>
  );
}

function Problem({ finding }: { readonly finding: Finding | PendingProblem }) {
  const t = useFindingTexts();
  const text = useShortText()(finding.text);
  const spanText = useSpanText();
  const age = useClockValue((nowMs) => spanText(nowMs - finding.sinceMs));
  const { rule, level } = finding;
  const isPending = isPendingProblem(finding);
  return (
    <li data-rule={isPending ? undefined : rule}>
      <StatusIcon level={isPending ? 'unknown' : level} label={t(isPending ? 'pending' : `level.${level}`)} />
      <Link to="/c/$conn/health" params={{ conn: currentEnsemble }} className="cut" title={text}>
        {text}
      </Link>
      <span className="label">{age}</span>
    </li>
  );
}
