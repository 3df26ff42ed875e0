import type { CountAccuracy } from '@vivarium/contract';
import { X } from 'lucide-react';
import type { ReactNode } from 'react';
import { sessionIdOf } from '../../shared/activity/entry-line.ts';
import css from '../../shared/activity/feed/activity.module.css';
import { useFeedTexts } from '../../shared/activity/feed/en.ts';
import { isAuditOnly } from '../../shared/activity/feed/feed-filters.ts';
import type { Feed } from '../../shared/activity/feed/use-feed.ts';
import { formatCount, formatShortStamp } from '../../shared/i18n/format.ts';
import { escapeInvisible } from '../../shared/path.ts';
import { sourceHas } from '../../shared/source.ts';
import { useSessionId } from '../../shared/stores/session-ids.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { Tabs } from '../../shared/ui/controls/tabs.tsx';
import type { ActivitySearch } from '../../shared/url/activity-search.ts';
import { type FeedAddress, NOTHING_OPEN } from './feed-address.ts';
import { typedFilterOf } from './feed-search-field.tsx';

const KINDS = ['all', 'writes', 'sessions', 'members', 'applications', 'alerts', 'audit'] as const;
type Kind = (typeof KINDS)[number];

interface FeedTabsProps {
  readonly children: ReactNode;
  readonly feed: Feed;
  readonly search: ActivitySearch;
  readonly onGo: FeedAddress['go'];
}

/** The kinds of rows with their totals, above the list. */
export function FeedTabs({ feed, search, onGo, children }: FeedTabsProps) {
  const t = useFeedTexts();
  const { page } = feed;
  const selected = isAuditOnly(search)
    ? 'audit'
    : search.kind === 'elections'
      ? 'members'
      : (KINDS.find((each) => each === search.kind) ?? 'all');
  const available = KINDS.filter((tab) => sourceHas('status') || ['all', 'writes', 'sessions'].includes(tab));
  const keptFromMs = page?.keptFromMs ?? 0;
  return (
    <Tabs<Kind>
      label={t('kind')}
      value={search.application === undefined ? selected : 'applications'}
      onChoose={(kind) =>
        onGo({
          ...NOTHING_OPEN,
          op: undefined,
          application: undefined,
          kind: kind === 'all' ? undefined : kind,
        })
      }
      options={available.map((value) => {
        const [count, accuracy] = totalOf(value, feed, search);
        const title = accuracy === 'exact' ? undefined : t(`count.${accuracy}`);
        const total = countText(count, accuracy);
        return {
          value,
          text: (
            <>
              {t(`kind.${value}`)}{' '}
              {total && (
                <span className="label" title={title}>
                  {total}
                </span>
              )}
            </>
          ),
        };
      })}
      end={
        page !== undefined && keptFromMs > page.fromMs && selected !== 'audit' ? (
          <span className="label">{t('recordedSince', { time: formatShortStamp(keptFromMs) })}</span>
        ) : null
      }
    >
      {children}
    </Tabs>
  );
}

/** The filters that the search field does not show, as buttons that remove them. */
export function FeedFilters({ search, onGo }: Pick<FeedTabsProps, 'search' | 'onGo'>) {
  const t = useFeedTexts();
  const idOf = useSessionId();
  const filters = (['path', 'client', 'session', 'who', 'application'] as const).flatMap((name) => {
    const value = search[name];
    if (value === undefined || (value === typedFilterOf(search) && (name === 'path' || name === 'client')))
      return [];
    return { name, text: name === 'session' ? (sessionIdOf(idOf(value)) ?? '') : escapeInvisible(value) };
  });
  if (filters.length === 0) return null;
  return (
    <div className={`row ${css.bar}`}>
      {filters.map(({ name, text }) => (
        <Button
          key={name}
          data-filter
          title={t('filter.remove')}
          onClick={() => onGo({ ...NOTHING_OPEN, [name]: undefined })}
        >
          {t(`filter.${name}`)} <span className="mono cut">{text}</span>
          <X size={12} />
        </Button>
      ))}
    </div>
  );
}

/** Returns no count if it is unknown. The server's totals do not take a search text into account. */
function totalOf(
  tab: Kind,
  feed: Feed,
  { q, kind, op, application }: ActivitySearch,
): [number | undefined, CountAccuracy] {
  const { page, auditCount, audit, isBusy } = feed;
  if (application !== undefined) return [undefined, 'exact'];
  const isAuditNarrowed = isAuditOnly({ kind }) && (kind !== 'audit' || op !== undefined);
  if (tab === 'audit')
    return [isAuditNarrowed ? undefined : auditCount, audit.readToMs === null ? 'exact' : 'atLeast'];
  if (tab === 'all' || page === undefined || q !== undefined || isBusy) return [undefined, 'exact'];
  const { counts, accuracy } = page;
  if (tab === 'writes' || tab === 'sessions') return [counts[tab], accuracy?.[tab] ?? 'exact'];
  return [counts[tab] + (tab === 'members' ? counts.elections : 0), 'exact'];
}

function countText(count: number | undefined, accuracy: CountAccuracy): string {
  if (count === undefined || (count === 0 && accuracy !== 'exact')) return '';
  return `${accuracy === 'about' ? '≈' : ''}${formatCount(count)}${accuracy === 'atLeast' ? '+' : ''}`;
}
