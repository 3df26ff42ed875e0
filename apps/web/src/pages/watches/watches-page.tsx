import { useQuery } from '@tanstack/react-query';
import { useNavigate, useSearch } from '@tanstack/react-router';
import type { WatchList } from '@vivarium/contract';
import { useEffect, useState } from 'react';
import { watchesQuery } from '../../shared/api/watches.ts';
import { ReadAt } from '../../shared/four-letter/read-at.tsx';
import { BlockedLink, UnansweredCommands } from '../../shared/four-letter/unanswered-commands.tsx';
import { useIsWithheld } from '../../shared/four-letter/use-blocked-commands.ts';
import { Button, SegmentedControl } from '../../shared/ui/controls/button.tsx';
import { Form } from '../../shared/ui/controls/form.tsx';
import { EmptyState } from '../../shared/ui/layout/empty-state.tsx';
import { ListPage } from '../../shared/ui/layout/list-page.tsx';
import { PageHeading } from '../../shared/ui/layout/page-heading.tsx';
import { usePageTitle } from '../../shared/ui/layout/page-title.ts';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { ErrorNote } from '../../shared/ui/notes/fault-note.tsx';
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
  const { error, refetch } = by === null ? totals : rows;
  const headline = useHeadline(data, path !== undefined);
  const isWithheld = useIsWithheld();
  const blind = data?.blind ?? [];
  const isUnlisted = isWithheld(blind, 'wchc') || (by === null && isWithheld(blind, 'wchs'));
  return (
    <>
      <PageHeading
        name="nav.clients"
        answer={headline}
        tools={<ReadAt atMs={data?.readAtMs} onAgain={() => void refetch({ cancelRefetch: false })} />}
      />
      <ListPage>
        <Pane
          title={tWatch('title')}
          head={null}
          className={by === null || isUnlisted ? undefined : css.long}
        >
          {isUnlisted ? null : (
            <div className={`row ${css.tools}`}>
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
              {data === undefined ? null : (
                <span className="label">{tWatch(data.totals === null ? 'noTotals' : 'uncounted')}</span>
              )}
              <BlockedLink blind={blind} />
            </div>
          )}
          <ErrorNote error={error} />
          <UnansweredCommands blind={blind} isBrief />
          {isUnlisted ? (
            <EmptyState title={tWatch('unlisted')} action={<BlockedLink blind={blind} />}>
              {data?.totals ? tWatch('uncounted') : null}
            </EmptyState>
          ) : null}
          {!isUnlisted && by === null && data !== undefined ? (
            <EmptyState title={tWatch('unasked')}>{tWatch('costly')}</EmptyState>
          ) : null}
          {isUnlisted ? null : by !== null && rows.data !== undefined ? (
            <WatchRows list={rows.data} by={by} />
          ) : (by !== null || data === undefined) && error === null ? (
            <Loading>{tWatch('reading')}</Loading>
          ) : null}
        </Pane>
        {by === 'path' && !isUnlisted && rows.data?.topSessions?.length ? (
          <WatchAnswers list={rows.data} />
        ) : null}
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
        className="mono"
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

/** Says how many sessions have watches, and on how many paths if that is known. These totals are cheap to fetch. */
function useHeadline(list: WatchList | undefined, isFiltered: boolean): string | undefined {
  const t = useWatchTexts();
  if (!list?.totals) return undefined;
  const { sessions: n, watches } = list.totals;
  return t('heading', { n, watches, paths: exactPathCount(list, isFiltered) ?? 0 });
}
