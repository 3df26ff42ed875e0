import { useNavigate, useSearch } from '@tanstack/react-router';
import { Download, Link2 } from 'lucide-react';
import { useState } from 'react';
import { useActivityTexts } from '../../shared/activity/en.ts';
import { entryByKey, keyOfEntry } from '../../shared/activity/entry-key.ts';
import { TapBehindNote } from '../../shared/connection/tap-behind.tsx';
import { currentEnsemble } from '../../shared/http/address.ts';
import { formatTimestamp } from '../../shared/i18n/format.ts';
import { useLanguage } from '../../shared/i18n/language.ts';
import { sourceHas } from '../../shared/source.ts';
import { useCapability } from '../../shared/stores/capabilities.ts';
import { useIsKeeper } from '../../shared/stores/keeper.ts';
import { Button } from '../../shared/ui/button.tsx';
import { copyText } from '../../shared/ui/copy.ts';
import { ErrorNote } from '../../shared/ui/fault-note.tsx';
import { ListPage } from '../../shared/ui/list-page.tsx';
import { usePageTitle } from '../../shared/ui/page-title.ts';
import { Pane } from '../../shared/ui/pane.tsx';
import { saveText } from '../../shared/ui/save-file.ts';
import { VisibilityLink } from '../../shared/ui/visibility-link.tsx';
import type { ActivitySearch } from '../../shared/url/activity-search.ts';
import css from './activity.module.css';
import { ActivityList } from './activity-list.tsx';
import { DetailsPane } from './details-pane.tsx';
import { type ActivityNavigator, Filters } from './filters.tsx';
import { Heading, seriousFirst } from './heading.tsx';
import { treeBefore } from './tree-before.ts';
import { useActivity } from './use-activity.ts';

/** Page that lists the writes, events and alerts of a time range, and who caused them. */
export function ActivityPage() {
  const t = useActivityTexts();
  usePageTitle(t('title'));
  const language = useLanguage();
  const search: ActivitySearch = useSearch({ from: '/c/$conn/activity', shouldThrow: false }) ?? {};
  const navigate = useNavigate({ from: '/c/$conn/activity' });
  const [areUnfolded, setUnfolded] = useState(false);
  const go: ActivityNavigator = (next) => void navigate({ search: (current) => ({ ...current, ...next }) });
  const { data: page, error, errorUpdatedAt, dataUpdatedAt } = useActivity(search);
  // Until a request has succeeded, each new attempt clears `error`.
  const hasFailed = error !== null || errorUpdatedAt > dataUpdatedAt;
  const isLive = search.from === undefined;
  const entries = isLive ? (page?.entries.toReversed() ?? []) : (page?.entries ?? []);
  // Members that report their own events are tapped without any setup, if they have a quorum port.
  const isKeeper = useIsKeeper();
  const hasMemberEvents = useCapability('memberEvents');
  const isFiltered = [search.path, search.session, search.client, search.who, search.application].some(
    (each) => each !== undefined,
  );
  const isByAuthor = search.session !== undefined || search.client !== undefined;
  const isOnlyChanges = search.application !== undefined;
  const chosen = entryByKey(entries, search.sel);
  const chosenKey = chosen && keyOfEntry(chosen);
  const day = new Date(Number(search.from ?? 0)).toLocaleDateString(language === 'zh' ? 'zh-CN' : 'en', {
    dateStyle: 'full',
  });
  const copy = async () => {
    // If the page shows live data, put its current time range into the link, so that it shows the same entries later.
    const url = new URL(location.href);
    if (isLive && sourceHas('changes') && page !== undefined) {
      url.searchParams.set('from', String(Math.floor(page.fromMs)));
      url.searchParams.set('to', String(Math.ceil(page.toMs)));
    }
    await copyText(url.href, t('copied'));
  };
  return (
    <>
      <Heading
        page={page}
        hasFailed={hasFailed}
        isLive={isLive}
        isFiltered={isFiltered}
        isByAuthor={isByAuthor}
        kind={isOnlyChanges ? 'applications' : search.kind}
      />
      <ListPage current={chosenKey} onClose={() => go({ sel: undefined })}>
        <Pane
          title={t('title')}
          caption={isLive ? t('live.caption') : t('range.caption', { day })}
          className={css.list}
          end={
            <>
              <Button variant="quiet" onClick={() => void copy()}>
                <Link2 size={14} />
                <span className="unseen-on-phone">{t('copyLink')}</span>
              </Button>
              <Button
                variant="quiet"
                disabled={page === undefined}
                onClick={() =>
                  saveText('vivarium-activity.json', JSON.stringify(page, null, 2), 'application/json')
                }
              >
                <Download size={14} />
                <span className="unseen-on-phone">{t('export')}</span>
              </Button>
              <Button variant="quiet" aria-pressed={areUnfolded} onClick={() => setUnfolded(!areUnfolded)}>
                {t(areUnfolded ? 'fold' : 'unfold')}
              </Button>
            </>
          }
        >
          <Filters search={search} counts={page?.counts} onGo={go} />
          {page?.writesBy === 'count' && !isOnlyChanges ? (
            <p className="note">
              {isKeeper ? t('noTap.keeper') : `${t('noTap')} ${t('noTap.failed')}`}{' '}
              {hasMemberEvents || isKeeper ? null : <VisibilityLink />}
            </p>
          ) : null}
          {page?.writesBy === 'watch' && isByAuthor ? (
            <p className="note">
              <VisibilityLink />
            </p>
          ) : null}
          {page?.writesBy === 'tap' && sourceHas('changes') ? <TapBehindNote /> : null}
          {page?.writesBy === 'tap' && !isOnlyChanges ? <p className="note">{t('tap.failed')}</p> : null}
          <ErrorNote error={error} />
          {page !== undefined && entries.length === 0 ? (
            <p className="note">
              {isFiltered || search.kind !== undefined ? `${t('noMatch')} ` : null}
              {page.keptFromMs !== null && page.keptFromMs > page.fromMs
                ? t('keptFrom', { time: formatTimestamp(page.keptFromMs) })
                : null}
            </p>
          ) : null}
          {entries.length === 0 ? null : (
            <ActivityList
              key={isLive ? 'live' : `${search.from}-${search.to}`}
              entries={entries}
              chosen={chosenKey ?? null}
              areUnfolded={areUnfolded}
              onChoose={(key) => go({ sel: key === chosenKey ? undefined : key })}
              onTree={(entry) => {
                const tree = treeBefore(entry);
                if (tree !== null && page?.writesBy === 'tap')
                  void navigate({
                    to: '/c/$conn/tree',
                    params: { conn: currentEnsemble },
                    search: tree.search,
                  });
              }}
            />
          )}
          {page?.more === true ? <p className="note">{t('more')}</p> : null}
        </Pane>
        <DetailsPane
          entry={chosen}
          hasPast={page?.writesBy === 'tap'}
          serious={seriousFirst(entries)[0]}
          onClose={() => go({ sel: undefined })}
          onFilter={(filter) => go({ ...filter, client: undefined, kind: undefined, sel: undefined })}
        />
      </ListPage>
    </>
  );
}
