import { useQuery } from '@tanstack/react-query';
import { useNavigate, useSearch } from '@tanstack/react-router';
import { isOfOwners, isWhole, listLimits, noMatchText, provesEnd } from '@vivarium/base';
import { readSessionSearch, type SessionPage } from '@vivarium/contract';
import { useEffect, useRef, useState } from 'react';
import { blastQuery } from '../../shared/api/sessions.ts';
import { useSessionRoles } from '../../shared/applications/session-roles.ts';
import { ReadAt } from '../../shared/four-letter/read-at.tsx';
import { BlockedLink, UnansweredCommands } from '../../shared/four-letter/unanswered-commands.tsx';
import { isBlocked } from '../../shared/four-letter/use-blocked-commands.ts';
import { faultOf } from '../../shared/http/fault.ts';
import { formatTime } from '../../shared/i18n/format.ts';
import { useStore } from '../../shared/store.ts';
import { storedChoice } from '../../shared/stores/stored-choice.ts';
import { isLeaderless, useStream } from '../../shared/stores/stream-store.ts';
import { SegmentedControl } from '../../shared/ui/controls/button.tsx';
import { SearchField } from '../../shared/ui/controls/field.tsx';
import { EmptyState } from '../../shared/ui/layout/empty-state.tsx';
import { ListPage } from '../../shared/ui/layout/list-page.tsx';
import { usePageTitle } from '../../shared/ui/layout/page-title.ts';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { ErrorNote } from '../../shared/ui/notes/fault-note.tsx';
import { Loading } from '../../shared/ui/table/table.tsx';
import { GROUPINGS, type SessionsSearch } from '../../shared/url/page-search.ts';
import { clientName } from './client-name.ts';
import { CloseDialog } from './close-dialog.tsx';
import { useSessionTexts } from './en.ts';
import { SessionPane } from './session-pane.tsx';
import { SessionTable } from './session-table.tsx';
import css from './sessions.module.css';
import { SessionsHeading } from './sessions-heading.tsx';
import { Summary } from './summary.tsx';
import { useOpenGroups } from './table-groups.tsx';
import { useSearchText } from './use-search-text.ts';
import { useSessionPage } from './use-session-page.ts';
import { ZnodeNote } from './znode-note.tsx';

const ALIAS_MAX = 64;
const grouping = storedChoice('vivarium.sessions.by', GROUPINGS);

/** Lists the client sessions and shows what would happen if a session ended. */
export function SessionsPage() {
  const t = useSessionTexts();
  usePageTitle(t('title'));
  const search: SessionsSearch = useSearch({ from: '/c/$conn/sessions', shouldThrow: false }) ?? {};
  const navigate = useNavigate({ from: '/c/$conn/sessions' });
  const go = (next: SessionsSearch, replace: boolean) =>
    void navigate({ search: (current) => ({ ...current, ...next }), replace });
  const roles = useSessionRoles({ isLive: true });
  const lastBy = useStore(grouping, (state) => state);
  const by = search.by ?? lastBy;
  const blast = useQuery(blastQuery(search.id ?? null));
  const [isClosing, setClosing] = useState(false);
  const { text, type, publish } = useSearchText(search.q ?? '', (q) => go({ q: q || undefined }, true));
  const query = readSessionSearch(text);
  const open = useOpenGroups();
  const selected = search.id === undefined ? {} : { chosen: search.id.slice(0, ALIAS_MAX) };
  const sessions = useSessionPage(text, { by, open: open.wanted, ...selected }, roles);
  const { list, isSearching } = sessions;
  // If some member did not answer, an empty list does not prove that there are no sessions.
  const isUnreported = list?.counts.all === 0 && list.blind.length > 0;
  const chosen = list?.named.find(({ alias }) => alias === search.id);
  const hasLink = list?.blind.some(isBlocked) === true;
  const choose = (id: string) => go({ id: id === search.id ? undefined : id }, false);
  const back = () => go({ id: undefined }, false);
  const field = useRef<HTMLInputElement>(null);
  // A session id is a credential. After a search by id, put the session's alias in the URL instead of the id.
  const named =
    query.isWholeId && !isSearching && list?.matches?.count === 1
      ? list.matches.sessions[0]?.alias
      : undefined;
  useEffect(() => {
    if (named !== undefined) publish(named);
  });
  return (
    <>
      <SessionsHeading
        list={list === undefined || list.isLastKnown ? null : list}
        tools={<ReadAt atMs={list?.readAtMs} onAgain={() => void sessions.refetch()} />}
      />
      <ListPage current={search.id} onClose={back} search={field}>
        <Pane title={t('title')} head={null}>
          {isUnreported && text === '' ? null : (
            <div className={`row ${css.tools}`}>
              {isOfOwners(list) || isUnreported ? null : (
                <>
                  <span className="faint unseen-on-phone" aria-hidden="true">
                    {t('by')}
                  </span>
                  <SegmentedControl
                    label={t('by')}
                    value={by}
                    options={GROUPINGS.map((value) => ({ value, text: t(`by.${value}`) }))}
                    onChoose={(next) => {
                      grouping.set(next);
                      go({ by: next }, true);
                    }}
                  />
                </>
              )}
              <SearchField
                ref={field}
                className={css.filter}
                label={t('filter')}
                placeholder={t('filterHint')}
                title={t('filterHint')}
                value={text}
                onText={type}
                onKeyDown={(event) => {
                  if (event.key === 'Enter' && !event.nativeEvent.isComposing && text.trim() !== '')
                    void sessions.firstMatch().then((first) => first && go({ id: first.alias }, false));
                }}
              />
              {isUnreported ? null : <BlockedLink blind={list?.blind ?? []} />}
            </div>
          )}
          {search.of === undefined ? null : (
            <ZnodeNote path={search.of} hasLink={!hasLink} onClose={() => go({ of: undefined }, true)} />
          )}
          {list === undefined || isUnreported ? null : <Notes list={list} />}
          <ErrorNote error={sessions.error} />
          {isUnreported ? (
            <Unreported list={list} />
          ) : list === undefined ? (
            sessions.error === null && <Loading>{t('reading')}</Loading>
          ) : (
            <SessionTable
              list={list}
              open={open}
              isWhole={isWhole(list)}
              roles={roles}
              none={isSearching ? t('searching') : noMatchText(query, list, t)}
              chosen={search.id ?? null}
              onChoose={choose}
            />
          )}
        </Pane>
        {search.id === undefined ? (
          list !== undefined && <Summary list={list} roles={roles} onChoose={choose} onSearch={type} />
        ) : (
          <SessionPane
            key={search.id}
            alias={search.id}
            list={sessions.isPrevious ? undefined : list}
            name={(chosen && clientName(chosen, roles.get(chosen.alias))?.text) ?? null}
            role={chosen === undefined ? undefined : roles.get(chosen.alias)}
            blast={blast.data}
            isEndProven={provesEnd(list)}
            hasLink={!hasLink}
            fault={blast.error === null ? null : faultOf(blast.error)}
            onClose={() => setClosing(true)}
            onAgain={() => void blast.refetch()}
            onBack={back}
          />
        )}
      </ListPage>
      {isClosing && blast.data !== undefined ? (
        <CloseDialog
          blast={blast.data}
          role={roles.get(blast.data.session.alias)?.text ?? null}
          onDone={() => {
            setClosing(false);
            go({ id: undefined }, true);
          }}
          onClose={() => setClosing(false)}
        />
      ) : null}
    </>
  );
}

/** Says why no session is listed. */
function Unreported({ list }: { readonly list: SessionPage }) {
  const t = useSessionTexts();
  const hasNoLeader = useStream(isLeaderless);
  if (hasNoLeader)
    return (
      <EmptyState title={t('unreported')}>
        <span role="status" data-testid="no-timeouts">
          {t('noTimeouts')}
        </span>
      </EmptyState>
    );
  return (
    <EmptyState
      title={t('unreported')}
      action={
        <>
          <Notes list={list} />
          <BlockedLink blind={list.blind} />
        </>
      }
    />
  );
}

/** Says how old or incomplete the list is. */
function Notes({ list }: { readonly list: SessionPage }) {
  const t = useSessionTexts();
  const hasNoLeader = useStream(isLeaderless);
  const { owners, isLastKnown, readAtMs, blind } = list;
  const knownAtMs = isLastKnown ? readAtMs : owners?.state === 'stale' ? owners.readAtMs : null;
  return (
    <>
      {/* Only the leader tracks timeouts. The outage also explains the members that do not answer. */}
      {hasNoLeader ? (
        <p className="note" role="status" data-testid="no-timeouts">
          {t('noTimeouts')}
        </p>
      ) : (
        <UnansweredCommands blind={blind} isBrief />
      )}
      {knownAtMs === null ? null : (
        <p className="note" data-testid="last-known">
          {t('lastKnown', { time: formatTime(knownAtMs) })}
        </p>
      )}
      {listLimits(list).map((key) => (
        <p key={key} className="note">
          {t(key)}
        </p>
      ))}
    </>
  );
}
