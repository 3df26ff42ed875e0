import { Link } from '@tanstack/react-router';
import type { Finding } from '@vivarium/contract';
import { useFindingTexts } from '../../../shared/health/en.ts';
import { Copyable, Level, Subject, useLocalText } from '../../../shared/health/finding-parts.tsx';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { Pane } from '../../../shared/ui/pane.tsx';
import { here } from '../../../shared/wire/address.ts';
import css from './attention.module.css';
import { useAttentionTexts } from './en.ts';

/** The Health page lists the others. */
const SHOWN_MAX = 10;

/** Lists each problem with its cause, its consequence and its fix. Renders nothing if there are no problems. */
export function AttentionPane({ problems }: { readonly problems: readonly Finding[] }) {
  const at = useAttentionTexts();
  if (problems.length === 0) return null;
  const all = (
    <Link to="/c/$conn/health" params={{ conn: here }}>
      {at('all', { n: problems.length })}
    </Link>
  );
  return (
    <Pane title={at('title')} end={all} className={css.pane}>
      <ul className={`${css.list} ${css.problems}`}>
        {problems.slice(0, SHOWN_MAX).map((finding) => (
          <Problem key={finding.id} finding={finding} />
        ))}
      </ul>
    </Pane>
  );
}

function Problem({ finding }: { readonly finding: Finding }) {
  const t = useTranslate();
  const ft = useFindingTexts();
  const local = useLocalText();
  const { rule, level, text, evidence, consequence, fix, copy } = finding;
  return (
    <li data-rule={rule}>
      <div className={css.about}>
        <Level level={level} />
        <Subject finding={finding} />
      </div>
      <strong>{local(text)}</strong>
      <p>{local(evidence) + t('between.sentences') + local(consequence)}</p>
      <p className={css.fix}>
        <strong>{ft('fix')}</strong>
        {local(fix)}
      </p>
      {copy === null ? null : <Copyable text={copy} />}
    </li>
  );
}
