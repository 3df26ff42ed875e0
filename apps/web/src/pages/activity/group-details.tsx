import type { ChangeGroup, FoldQuery, ZnodeEntry } from '@vivarium/contract';
import { entryLine } from '../../shared/activity/entry-line.ts';
import { EntryText } from '../../shared/activity/entry-text.tsx';
import { useFeedLineTexts } from '../../shared/activity/feed/feed-line.ts';
import { formatCount, formatTime, formatTimestamp } from '../../shared/i18n/format.ts';
import { Fact, Facts } from '../../shared/ui/layout/facts.tsx';
import { PathLink } from '../../shared/ui/links/links.tsx';
import type { ActivitySearch } from '../../shared/url/activity-search.ts';
import css from './details.module.css';
import { FoldGroups } from './fold-groups.tsx';

interface GroupDetailsProps {
  readonly entry: ZnodeEntry;
  readonly group: ChangeGroup;
  readonly search: ActivitySearch;
}

/** The totals of a burst or a steady stream, and its writers or its latest changes. */
export function GroupDetails({ entry: { path, firstAtMs, atMs }, group, search }: GroupDetailsProps) {
  const texts = useFeedLineTexts();
  const t = texts.feed;
  const { total, isPartial, latest, rows } = group;
  const count = (n: number): string => `${formatCount(n)}${isPartial ? '+' : ''}`;
  const others = latest.reduce((left, each) => left - each.count, total.all);
  const { session, client } = search;
  return (
    <>
      <Facts>
        {path === null ? null : (
          <Fact name={t('path')}>
            <PathLink path={path} />
          </Fact>
        )}
        <Fact name={t('time.first')}>{formatTimestamp(firstAtMs)}</Fact>
        <Fact name={t('time.last')}>{formatTimestamp(atMs)}</Fact>
        <Fact name={t('allChanges')}>{count(total.all)}</Fact>
        {total.created > 0 ? <Fact name={t('created')}>{count(total.created)}</Fact> : null}
        {total.deleted > 0 ? <Fact name={t('deleted')}>{count(total.deleted)}</Fact> : null}
      </Facts>
      {isPartial ? <p className="soft">{t('group.partial')}</p> : null}
      {path === null ? <p className="soft">{t('group.unlisted')}</p> : null}
      {rows !== null && path !== null ? (
        <>
          <h3>{t('group.writers')}</h3>
          <FoldGroups query={{ ...rows, path, session, client } as FoldQuery} />
        </>
      ) : !namesOtherZnodes(latest, path) ? null : (
        <>
          <h3>{t('group.latest')}</h3>
          <ul className={css.before}>
            {latest.map((each) => (
              <li key={`${each.atMs} ${each.op} ${each.path}`}>
                <time className="mono">{formatTime(each.atMs)}</time>
                <span>
                  <EntryText
                    line={entryLine({ ...each, kind: 'znode', isBelow: false, firstAtMs: each.atMs }, texts)}
                  />
                  {each.count > 1 ? <span className="soft"> ×{formatCount(each.count)}</span> : null}
                </span>
              </li>
            ))}
          </ul>
          {others > 0 ? <p className="soft">{t('group.others', { n: others })}</p> : null}
        </>
      )}
    </>
  );
}

/** Whether the latest changes name other znodes than the row already does. */
function namesOtherZnodes(latest: ChangeGroup['latest'], path: string | null): boolean {
  return latest.some((each) => each.path !== path);
}
