import type { CountAccuracy } from '@vivarium/contract';
import { X } from 'lucide-react';
import { sessionIdOf } from '../../shared/activity/entry-line.ts';
import { formatCount, formatShortStamp } from '../../shared/i18n/format.ts';
import { escapeInvisible } from '../../shared/path.ts';
import { sourceHas } from '../../shared/source.ts';
import { useSessionId } from '../../shared/stores/session-ids.ts';
import type { ActivitySearch } from '../../shared/url/activity-search.ts';
import css from './activity.module.css';
import { useFeedTexts } from './en.ts';
import { type FeedAddress, isAuditOnly, NOTHING_OPEN } from './feed-address.ts';
import { typedFilterOf } from './feed-search-field.tsx';
import type { Feed } from './use-feed.ts';

const CHIPS = ['all', 'writes', 'sessions', 'members', 'applications', 'alerts', 'audit'] as const;
type Chip = (typeof CHIPS)[number];

interface FeedChipsProps {
  readonly feed: Feed;
  readonly search: ActivitySearch;
  readonly onGo: FeedAddress['go'];
}

/** The kinds of rows with their totals, and the filters that the search field does not show. */
export function FeedChips({ feed, search, onGo }: FeedChipsProps) {
  const t = useFeedTexts();
  const idOf = useSessionId();
  const { page } = feed;
  const selected = isAuditOnly(search)
    ? 'audit'
    : search.kind === 'elections'
      ? 'members'
      : (search.kind ?? 'all');
  const available = CHIPS.filter(
    (chip) => sourceHas('status') || ['all', 'writes', 'sessions'].includes(chip),
  );
  const filters = (['path', 'client', 'session', 'who', 'application'] as const).flatMap((name) => {
    const value = search[name];
    if (value === undefined || (value === typedFilterOf(search) && (name === 'path' || name === 'client')))
      return [];
    return { name, text: name === 'session' ? (sessionIdOf(idOf(value)) ?? '') : escapeInvisible(value) };
  });
  const keptFromMs = page?.keptFromMs ?? 0;
  return (
    <div className={css.chips}>
      {search.application === undefined ? (
        // biome-ignore lint/a11y/useSemanticElements: a fieldset cannot be laid out in a row here.
        <div role="group" aria-label={t('kind')}>
          {available.map((chip) => {
            const [count, accuracy] = totalOf(chip, feed, search);
            return (
              <button
                key={chip}
                type="button"
                className={css.chip}
                aria-pressed={chip === selected}
                title={accuracy === 'exact' ? undefined : t(`count.${accuracy}`)}
                onClick={() =>
                  onGo({ ...NOTHING_OPEN, op: undefined, kind: chip === 'all' ? undefined : chip })
                }
              >
                {t(`kind.${chip}`)} <span className="mono">{countText(count, accuracy)}</span>
              </button>
            );
          })}
        </div>
      ) : null}
      {filters.map(({ name, text }) => (
        <button
          key={name}
          type="button"
          className={css.chip}
          data-filter
          title={t('filter.remove')}
          onClick={() => onGo({ ...NOTHING_OPEN, [name]: undefined })}
        >
          {t(`filter.${name}`)} <span className="mono">{text}</span>
          <X size={12} />
        </button>
      ))}
      {page !== undefined && keptFromMs > page.fromMs && selected !== 'audit' ? (
        <span className="caption">{t('recordedSince', { time: formatShortStamp(keptFromMs) })}</span>
      ) : null}
    </div>
  );
}

/** Returns no count if it is unknown. The server's totals do not take a search text into account. */
function totalOf(
  chip: Chip,
  feed: Feed,
  { q, kind, op }: ActivitySearch,
): [number | undefined, CountAccuracy] {
  const { page, auditCount, audit, isBusy } = feed;
  const isAuditNarrowed = isAuditOnly({ kind }) && (kind !== 'audit' || op !== undefined);
  if (chip === 'audit')
    return [isAuditNarrowed ? undefined : auditCount, audit.readToMs === null ? 'exact' : 'atLeast'];
  if (chip === 'all' || page === undefined || q !== undefined || isBusy) return [undefined, 'exact'];
  const { counts, accuracy } = page;
  if (chip === 'writes' || chip === 'sessions') return [counts[chip], accuracy?.[chip] ?? 'exact'];
  return [counts[chip] + (chip === 'members' ? counts.elections : 0), 'exact'];
}

function countText(count: number | undefined, accuracy: CountAccuracy): string {
  if (count === undefined || (count === 0 && accuracy !== 'exact')) return '';
  return `${accuracy === 'about' ? '≈' : ''}${formatCount(count)}${accuracy === 'atLeast' ? '+' : ''}`;
}
