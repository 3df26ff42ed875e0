import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { ActivityEntry, ActivityWrite } from '@vivarium/contract';
import { History } from 'lucide-react';
import { pathOfEntry, timeOf } from '../../shared/activity/entry-key.ts';
import { bareWriteLine, clientName, entryLine, type SingleEntry } from '../../shared/activity/entry-line.ts';
import { EntryText } from '../../shared/activity/entry-text.tsx';
import { useEntryTexts } from '../../shared/activity/use-entry-texts.ts';
import { writesBeforeQuery } from '../../shared/api/activity.ts';
import { currentEnsemble } from '../../shared/http/address.ts';
import { formatTime, formatTimestamp } from '../../shared/i18n/format.ts';
import { sourceHas } from '../../shared/source.ts';
import { useSessionId } from '../../shared/stores/session-ids.ts';
import { Button, buttonClass } from '../../shared/ui/button.tsx';
import { Fact, Facts } from '../../shared/ui/facts.tsx';
import { PathLink } from '../../shared/ui/links.tsx';
import { Details } from '../../shared/ui/list-page.tsx';
import { Pane } from '../../shared/ui/pane.tsx';
import { DeletedBelow } from './deleted-below.tsx';
import css from './details.module.css';
import { treeBefore } from './tree-before.ts';
import { ValueChange } from './value-change.tsx';

/** How far back to list earlier writes of the same session, ms. */
const BEFORE_MS = 60_000;
const BEFORE_MAX = 8;
const NOBODY = { who: null, job: null };

export interface DetailsPaneProps {
  readonly entry: ActivityEntry | undefined;
  /** The most serious entry. The pane summarises it while no entry is selected. */
  readonly serious: SingleEntry | undefined;
  /** Whether earlier states of the tree are recorded. */
  readonly hasPast: boolean;
  readonly onClose: () => void;
  readonly onFilter: (filter: { readonly session: string } | { readonly application: string }) => void;
}

/** Details of the selected activity entry: who caused it and what changed. */
export function DetailsPane({ entry, serious, hasPast, onClose, onFilter }: DetailsPaneProps) {
  const { at } = useEntryTexts();
  if (entry === undefined || entry.kind === 'fold' || entry.kind === 'unseen')
    return (
      <Pane title={at('details')}>
        <p className="note">{at('choose')}</p>
        {serious === undefined ? null : <Summary entry={serious} />}
      </Pane>
    );
  const isWrite = entry.kind === 'write';
  const caption = at(isWrite ? 'details.txn' : 'details.event');
  return (
    <Details
      title={at('details')}
      label={caption}
      {...{ caption, onClose }}
      end={isWrite ? <span className="mono soft">{entry.write.zxid}</span> : null}
      foot={<ActionButtons entry={entry} hasPast={hasPast} onFilter={onFilter} />}
    >
      <div className={css.body}>
        <Headline entry={entry} />
        {isWrite ? <WriteFacts write={entry.write} /> : <EventFacts entry={entry} />}
        {isWrite && entry.write.path !== null ? <ValueChange write={entry.write} /> : null}
        {isWrite && entry.write.op === 'delete' && entry.write.removed > 0 ? (
          <DeletedBelow write={entry.write} />
        ) : null}
        {isWrite ? <JustBefore write={entry.write} /> : null}
      </div>
    </Details>
  );
}

function Headline({ entry }: { readonly entry: SingleEntry }) {
  const line = entryLine(entry, useEntryTexts());
  return (
    <>
      <p className={css.what}>
        <EntryText line={line} />
      </p>
      {line.detail === '' ? null : <p className={css.aside}>{line.detail}</p>}
    </>
  );
}

/** Summary of the most serious entry. It has no controls, because a live update may replace the entry. */
function Summary({ entry }: { readonly entry: SingleEntry }) {
  const texts = useEntryTexts();
  const { at } = texts;
  return (
    <div className={`${css.body} ${css.summary}`}>
      <h3>{at('serious')}</h3>
      <Headline entry={entry} />
      <Facts>
        <Fact name={at('when')}>{formatTimestamp(timeOf(entry))}</Fact>
        {entry.kind === 'write' ? (
          <>
            <Fact name={at('client')}>{clientName(entry.write.client, texts)}</Fact>
            {sourceHas('writes') ? <Fact name={at('person')}>{entry.write.who ?? at('notSent')}</Fact> : null}
          </>
        ) : null}
      </Facts>
    </div>
  );
}

function WriteFacts({ write }: { readonly write: ActivityWrite }) {
  const texts = useEntryTexts();
  const { at } = texts;
  const { client, who, job, path, atMs } = write;
  const when = <Fact name={at('when')}>{formatTimestamp(atMs)}</Fact>;
  if (!sourceHas('sessions'))
    return (
      <Facts>
        {when}
        <Fact name={at('session')}>
          <span className="mono">{client.session}</span>
        </Fact>
        <PathFact path={path} />
      </Facts>
    );
  const isNamed = client.role !== null || client.own;
  return (
    <Facts>
      {when}
      <Fact name={at('client')}>
        {isNamed ? `${clientName(client, texts)} ` : null}
        <span className="mono">{client.address ?? at('noAddress')}</span>
      </Fact>
      <Fact name={at('session')}>
        <Link
          to="/c/$conn/sessions"
          params={{ conn: currentEnsemble }}
          search={{ id: client.alias }}
          className="mono"
        >
          {client.session}
        </Link>
      </Fact>
      <Fact name={at('person')}>{who ?? at('notSent')}</Fact>
      {job === null ? null : <JobFact job={job} />}
      <PathFact path={path} />
    </Facts>
  );
}

function EventFacts({ entry }: { readonly entry: Exclude<SingleEntry, { kind: 'write' }> }) {
  const { at } = useEntryTexts();
  const idOf = useSessionId();
  const { atMs } = entry;
  const { who, job } = entry.kind === 'event' ? entry : NOBODY;
  const path = pathOfEntry(entry);
  return (
    <Facts>
      <Fact name={at('when')}>{formatTimestamp(atMs)}</Fact>
      {entry.kind === 'application' && entry.session !== null ? (
        <Fact name={at('session')}>
          <span className="mono">{idOf(entry.session)}</span>
        </Fact>
      ) : null}
      {who === null ? null : <Fact name={at('person')}>{who}</Fact>}
      {job === null ? null : <JobFact job={job} />}
      <PathFact path={path} />
    </Facts>
  );
}

function PathFact({ path }: { readonly path: string | null }) {
  const { at } = useEntryTexts();
  return path === null ? null : (
    <Fact name={at('path')}>
      <PathLink path={path} />
    </Fact>
  );
}

function JobFact({ job }: { readonly job: string }) {
  const { at } = useEntryTexts();
  return (
    <Fact name={at('job')}>
      <Link to="/c/$conn/jobs/$id" params={{ conn: currentEnsemble, id: job }} className="mono">
        {job}
      </Link>
    </Fact>
  );
}

/** Lists the writes that the same session made shortly before `write`. */
function JustBefore({ write }: { readonly write: ActivityWrite }) {
  const texts = useEntryTexts();
  const { at } = texts;
  const { atMs } = write;
  const { data } = useQuery(writesBeforeQuery(write));
  // Leave out descendants that were deleted together with this znode; `DeletedBelow` lists them.
  const isBelow = (each: ActivityWrite): boolean =>
    write.op === 'delete' && each.op === 'delete' && each.path?.startsWith(`${write.path}/`) === true;
  const near = (data?.writes ?? []).filter((each) => atMs - each.atMs <= BEFORE_MS && !isBelow(each));
  if (near.length === 0) return null;
  return (
    <>
      <h3>{at('justBefore')}</h3>
      <ul className={css.before}>
        {near.slice(-BEFORE_MAX).map((each) => (
          <li key={each.position}>
            <time className="mono">{formatTime(each.atMs)}</time>
            <span>
              <EntryText line={bareWriteLine(each, texts)} />
            </span>
          </li>
        ))}
      </ul>
    </>
  );
}

function ActionButtons({
  entry,
  hasPast,
  onFilter,
}: Pick<DetailsPaneProps, 'hasPast' | 'onFilter'> & { readonly entry: SingleEntry }) {
  const { at } = useEntryTexts();
  const tree = hasPast ? treeBefore(entry) : null;
  const failover =
    entry.kind === 'event' ? entry.failover : entry.kind === 'application' ? entry.zookeeper.failover : null;
  return (
    <div className={`row ${css.acts}`}>
      {tree === null ? null : (
        <Link
          to="/c/$conn/tree"
          params={{ conn: currentEnsemble }}
          search={tree.search}
          className={buttonClass('primary')}
        >
          <History size={14} />
          {at('openTree', { time: formatTime(tree.atMs) })}
        </Link>
      )}
      {failover === null ? null : (
        <Link
          to="/c/$conn/failover/$id"
          params={{ conn: currentEnsemble, id: String(failover) }}
          className={buttonClass()}
        >
          {at('openRecord')}
        </Link>
      )}
      {entry.kind === 'write' ? (
        <Button onClick={() => onFilter({ session: entry.write.client.alias })}>{at('allOf')}</Button>
      ) : null}
      {entry.kind === 'application' ? (
        <Button onClick={() => onFilter({ application: entry.application })}>{at('application.all')}</Button>
      ) : null}
    </div>
  );
}
