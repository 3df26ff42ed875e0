import { useQuery } from '@tanstack/react-query';
import { useNavigate, useSearch } from '@tanstack/react-router';
import type { WatchList } from '@vivarium/contract';
import { RefreshCw } from 'lucide-react';
import { useEffect, useState } from 'react';
import { watchesQuery } from '../../shared/api/watches.ts';
import { BlockedLink, UnansweredCommands } from '../../shared/four-letter/blind-list.tsx';
import { useIsWithheld } from '../../shared/four-letter/use-blocked-commands.ts';
import { formatAge, formatCount } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { useServerNowMs } from '../../shared/stores/clock.ts';
import { Button, SegmentedControl } from '../../shared/ui/button.tsx';
import { ErrorNote } from '../../shared/ui/fault-note.tsx';
import { Form } from '../../shared/ui/form.tsx';
import { ListPage } from '../../shared/ui/list-page.tsx';
import { PageHeading } from '../../shared/ui/page-heading.tsx';
import { usePageTitle } from '../../shared/ui/page-title.ts';
import { Pane } from '../../shared/ui/pane.tsx';
import { Loading } from '../../shared/ui/table/table.tsx';
import type { WatchesSearch } from '../../shared/url/page-search.ts';
import { useWatchTexts } from './en.ts';
import { exactPathCount } from './path-count.ts';
import { WatchAnswers } from './watch-answers.tsx';
import { WatchRows } from './watch-rows.tsx';
import css from './watches.module.css';

/** If there are at most this many watches, the page lists them without being asked, because that is cheap. */
const LISTED_AT_ONCE = 2_000;

/** Shows which sessions are notified when a node changes. */
export function WatchesPage() {
  const t = useTranslate();
  const tWatch = useWatchTexts();
  usePageTitle(tWatch('title'));
  const search: WatchesSearch = useSearch({ from: '/c/$conn/watches', shouldThrow: false }) ?? {};
  const navigate = useNavigate({ from: '/c/$conn/watches' });
  const go = (next: WatchesSearch) => void navigate({ search: next, replace: true });
  const { path } = search;
  const totals = useQuery(watchesQuery(null, null));
  const isFew = (totals.data?.totals?.watches ?? Number.POSITIVE_INFINITY) <= LISTED_AT_ONCE;
  const by = search.by ?? (path !== undefined || isFew ? 'path' : null);
  const rows = useQuery({ ...watchesQuery(by, path ?? null), enabled: by !== null });
  const data = by === null ? totals.data : (rows.data ?? totals.data);
  const { error, isFetching, refetch } = by === null ? totals : rows;
  const nowMs = useServerNowMs();
  const isWithheld = useIsWithheld();
  const blind = data?.blind ?? [];
  const isUnlisted = isWithheld(blind, 'wchc') || (by === null && isWithheld(blind, 'wchs'));
  return (
    <>
      <Heading list={data} />
      <ListPage>
        <Pane
          title={tWatch('title')}
          caption={<BlockedLink blind={blind} />}
          className={`${css.pane} ${by === null || isUnlisted ? css.short : ''}`}
          end={
            <>
              <span className={`label ${css.age}`}>
                {data === undefined ? null : tWatch('readAt', { age: formatAge(nowMs - data.readAtMs, t) })}
              </span>
              <Button variant="quiet" disabled={isFetching} onClick={() => void refetch()}>
                <RefreshCw size={14} />
                {tWatch('again')}
              </Button>
            </>
          }
        >
          <Totals list={data} isFiltered={path !== undefined} />
          <ErrorNote error={error} />
          <UnansweredCommands blind={blind} isBrief />
          {isWithheld(blind, 'wchc') ? <p className="note">{tWatch('unlisted')}</p> : null}
          {isUnlisted ? null : (
            <div className={css.ask}>
              {by === null ? <p>{tWatch('unasked')}</p> : null}
              <div className={css.tools}>
                <SegmentedControl
                  label={tWatch('list')}
                  value={by}
                  onChoose={(next) => go({ by: next, ...(path === undefined ? {} : { path }) })}
                  options={[
                    { value: 'path', text: tWatch('by.path') },
                    { value: 'session', text: tWatch('by.session') },
                  ]}
                />
                <PathForm
                  path={path ?? ''}
                  onAsk={(next) =>
                    go({
                      ...(search.by === undefined ? {} : { by: search.by }),
                      ...(next === '' ? {} : { path: next }),
                    })
                  }
                />
              </div>
              {by === null ? <p className="soft">{tWatch('costly')}</p> : null}
            </div>
          )}
          {isUnlisted ? null : by !== null && rows.data !== undefined ? (
            <WatchRows list={rows.data} by={by} />
          ) : by !== null && error === null ? (
            <Loading>{tWatch('reading')}</Loading>
          ) : null}
        </Pane>
        {rows.data === undefined || isUnlisted ? null : <WatchAnswers list={rows.data} />}
      </ListPage>
    </>
  );
}

function PathForm({ path, onAsk }: { readonly path: string; readonly onAsk: (path: string) => void }) {
  const t = useWatchTexts();
  const [text, setText] = useState(path);
  useEffect(() => setText(path), [path]);
  return (
    <Form className={css.form} onSubmit={() => onAsk(text.trim())}>
      <input
        className={`mono ${css.field}`}
        aria-label={t('onlyPath')}
        placeholder={`${t('onlyPath')}: /a/b`}
        value={text}
        spellCheck={false}
        autoComplete="off"
        pattern="/.*"
        onChange={(event) => setText(event.target.value)}
      />
      <Button type="submit" disabled={text.trim() === path}>
        {t('ask')}
      </Button>
    </Form>
  );
}

/** Page heading that says how many sessions have watches. */
function Heading({ list }: { readonly list: WatchList | undefined }) {
  const t = useWatchTexts();
  const totals = list?.totals ?? null;
  if (totals === null) return <PageHeading />;
  return (
    <PageHeading answer={<strong>{t('heading', { n: totals.sessions, watches: totals.watches })}</strong>} />
  );
}

/** Shows the total numbers of watches, watched paths and watching sessions. These totals are cheap to fetch. */
function Totals({
  list,
  isFiltered,
}: {
  readonly list: WatchList | undefined;
  readonly isFiltered: boolean;
}) {
  const t = useWatchTexts();
  if (list === undefined) return <p className="note">{t('reading')}</p>;
  const { totals } = list;
  if (totals === null) return <p className="note">{t('noTotals')}</p>;
  const paths = exactPathCount(list, isFiltered);
  const figures = { ...totals, paths: paths ?? totals.paths };
  return (
    <dl className={css.totals} data-testid="watch-totals">
      {(['watches', 'paths', 'sessions'] as const).map((each) => (
        <div key={each}>
          <dt className="label">{t(`total.${each}`)}</dt>
          <dd className="mono" data-figure={each}>
            {each === 'paths' && paths === null ? '≤' : null}
            {formatCount(figures[each])}
          </dd>
        </div>
      ))}
      <div>
        <dd className="label">{t('fromWchs')}</dd>
      </div>
    </dl>
  );
}
