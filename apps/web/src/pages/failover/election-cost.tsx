import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { FailoverView } from '@vivarium/contract';
import { electionCostQuery } from '../../shared/api/activity.ts';
import { currentEnsemble } from '../../shared/http/address.ts';
import { formatTime } from '../../shared/i18n/format.ts';
import { useLanguage } from '../../shared/i18n/language.ts';
import { escapeInvisible } from '../../shared/path.ts';
import { ErrorNote } from '../../shared/ui/fault-note.tsx';
import { searchOfTime } from '../../shared/url/activity-search.ts';
import { useFailoverTexts } from './en.ts';
import css from './failover.module.css';

/** Lists the losses of applications that an election can have caused. Shows nothing while it is open whether there are any. */
export function ElectionCost({ view: { summary, marks } }: { readonly view: FailoverView }) {
  const t = useFailoverTexts();
  const language = useLanguage();
  const { data, error } = useQuery(electionCostQuery(summary));
  if (error !== null) return <ErrorNote error={error} />;
  if (data?.election === undefined) return null;
  const { state, applications } = data.election;
  const changes = data.entries.filter((entry) => entry.kind === 'application');
  // An expired session is a cost, also if it belonged to no known application.
  const isFree =
    state === 'complete' && applications > 0 && marks.every(({ kind }) => kind !== 'sessionExpired');
  if (changes.length === 0 && !isFree) return null;
  const note = changes.length === 0 ? 'cost.none' : data.more ? 'cost.more' : (`cost.${state}` as const);
  return (
    <section className={css.cost} aria-label={t('cost')} data-testid="election-cost">
      <p className="soft">
        <strong>{t('cost')}</strong> {t(note, { n: applications })}
      </p>
      {changes.length === 0 ? null : (
        <ul>
          {changes.map(({ atMs, application, name, text, session }) => (
            <li key={`${atMs} ${application} ${session} ${text.en}`}>
              <time className="mono faint">{formatTime(atMs)}</time>{' '}
              <span>
                <Link
                  to="/c/$conn/activity"
                  params={{ conn: currentEnsemble }}
                  search={{ application, ...searchOfTime(summary.startedAtMs, atMs) }}
                >
                  {escapeInvisible(name[language])}
                </Link>
                {t('cost.change', { text: escapeInvisible(text[language]) })}
              </span>
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}
