import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { ActivityEntry, ActivityWrite } from '@vivarium/contract';
import { pathOfEntry, timeOf } from '../../shared/activity/entry-key.ts';
import { bareWriteLine, entryLine, sessionIdOf } from '../../shared/activity/entry-line.ts';
import { EntryText } from '../../shared/activity/entry-text.tsx';
import { useFeedTexts } from '../../shared/activity/feed/en.ts';
import { feedLine, useFeedLineTexts } from '../../shared/activity/feed/feed-line.ts';
import { writesBeforeQuery } from '../../shared/api/activity.ts';
import { currentEnsemble } from '../../shared/http/address.ts';
import { authorName } from '../../shared/i18n/author-name.ts';
import { formatTime, formatTimestamp } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { sourceHas } from '../../shared/source.ts';
import { useSessionId } from '../../shared/stores/session-ids.ts';
import { Button, buttonClass } from '../../shared/ui/controls/button.tsx';
import { Fact, Facts } from '../../shared/ui/layout/facts.tsx';
import { Details } from '../../shared/ui/layout/list-page.tsx';
import { PathLink } from '../../shared/ui/links/links.tsx';
import type { ActivitySearch } from '../../shared/url/activity-search.ts';
import { ClientFacts } from './client-facts.tsx';
import { DeletedBelow } from './deleted-below.tsx';
import css from './details.module.css';
import { type FeedAddress, NOTHING_OPEN } from './feed-address.ts';
import { GroupDetails } from './group-details.tsx';
import { PastTreeLink } from './past-tree-link.tsx';
import { SessionEndDetails, sessionEndTitle } from './session-end-details.tsx';
import { treeBefore } from './tree-before.ts';
import { ValueChange } from './value-change.tsx';

/** How far back to list earlier writes of the same session, ms. */
const BEFORE_MS = 60_000;
const BEFORE_MAX = 8;
const UNFILTERED = { ...NOTHING_OPEN, q: undefined, client: undefined, kind: undefined };

interface DetailsPaneProps {
  readonly entry: ActivityEntry;
  readonly search: ActivitySearch;
  /** Whether earlier states of the tree are recorded. */
  readonly hasPast: boolean;
  readonly onClose: () => void;
  readonly onGo: FeedAddress['go'];
}

/** Details of the selected entry: who caused it and what changed. */
export function DetailsPane(props: DetailsPaneProps) {
  const { entry, search, onClose } = props;
  const texts = useFeedLineTexts();
  const t = texts.feed;
  const line = feedLine(entry, texts);
  // Zxid 0x0 marks the end of a session that was noticed without the tap.
  const zxid = entry.kind === 'write' && entry.write.zxid !== '0x0' ? entry.write.zxid : null;
  return (
    <Details
      title={entry.kind === 'sessionEnd' ? sessionEndTitle(entry, t) : t('details')}
      label={t('details.event')}
      onClose={onClose}
      end={zxid && <span className="mono soft">{zxid}</span>}
      foot={<ActionButtons {...props} />}
    >
      <div className={css.body}>
        {entry.kind === 'sessionEnd' ? (
          <SessionEndDetails entry={entry} />
        ) : (
          <>
            <p>
              <strong>
                <EntryText line={line} />
              </strong>
            </p>
            {line.detail === '' ? null : <p className="soft">{line.detail}</p>}
            {entry.kind === 'write' ? (
              <WriteDetails write={entry.write} />
            ) : entry.kind === 'znode' && entry.group !== undefined ? (
              <GroupDetails entry={entry} group={entry.group} search={search} />
            ) : (
              <EventDetails entry={entry} />
            )}
          </>
        )}
      </div>
    </Details>
  );
}

function WriteDetails({ write }: { readonly write: ActivityWrite }) {
  const t = useFeedTexts();
  const tCommon = useTranslate();
  const { client, who, job, path, atMs, op, removed, zxid } = write;
  const isNoticed = zxid === '0x0';
  return (
    <>
      <Facts>
        <Fact name={t(isNoticed ? 'time.noticed' : 'time')}>{formatTimestamp(atMs)}</Fact>
        <ClientFacts client={client} />
        {sourceHas('sessions') && !op.endsWith('Session') && (who !== null || !client.own) ? (
          <Fact name={t('person')}>{who === null ? t('notSent') : authorName(who, tCommon)}</Fact>
        ) : null}
        {job === null ? null : <JobFact job={job} />}
        <PathFact path={path} />
      </Facts>
      {path === null ? null : <ValueChange write={write} />}
      {op === 'delete' && removed > 0 ? <DeletedBelow write={write} /> : null}
      {isNoticed ? null : <JustBefore write={write} />}
    </>
  );
}

function EventDetails({ entry }: { readonly entry: ActivityEntry }) {
  const t = useFeedTexts();
  const idOf = useSessionId();
  const tCommon = useTranslate();
  const { who = null, job = null } = entry.kind === 'event' ? entry : {};
  const session =
    entry.kind === 'application' && entry.session !== null ? sessionIdOf(idOf(entry.session)) : null;
  return (
    <>
      <Facts>
        <Fact name={t('time')}>{formatTimestamp(timeOf(entry))}</Fact>
        {session === null ? null : (
          <Fact name={t('session')}>
            <span className="mono">{session}</span>
          </Fact>
        )}
        {who === null ? null : <Fact name={t('person')}>{authorName(who, tCommon)}</Fact>}
        {job === null ? null : <JobFact job={job} />}
        <PathFact path={pathOfEntry(entry)} />
      </Facts>
      {entry.kind === 'event' ? <LaterSteps entry={entry} /> : null}
      {entry.kind === 'znode' ? (
        <>
          <h3>{t('cause')}</h3>
          <p>{t(entry.op === 'delete' ? 'author.unknownDelete' : 'author.unknown')}</p>
        </>
      ) : null}
    </>
  );
}

/** Lists the later events of an outage, such as the member's return. */
function LaterSteps({ entry }: { readonly entry: Extract<ActivityEntry, { kind: 'event' }> }) {
  const texts = useFeedLineTexts();
  const { steps = [], ...event } = entry;
  if (steps.length === 0) return null;
  return (
    <>
      <h3>{texts.feed('steps')}</h3>
      <ul className={css.before}>
        {steps.map((step) => {
          const line = entryLine({ ...event, ...step }, texts);
          return (
            <li key={`${step.atMs} ${line.text} ${line.name}`}>
              <time className="mono">{formatTime(step.atMs)}</time>
              <span>
                <EntryText line={line} />
                {step.facts.what === 'memberBack' && line.detail !== '' ? (
                  <span className="soft"> · {line.detail}</span>
                ) : null}
              </span>
            </li>
          );
        })}
      </ul>
    </>
  );
}

function PathFact({ path }: { readonly path: string | null }) {
  const t = useFeedTexts();
  return path === null ? null : (
    <Fact name={t('path')}>
      <PathLink path={path} />
    </Fact>
  );
}

function JobFact({ job }: { readonly job: string }) {
  const t = useFeedTexts();
  return (
    <Fact name={t('job')}>
      <Link to="/c/$conn/jobs/$id" params={{ conn: currentEnsemble, id: job }} className="mono">
        {job}
      </Link>
    </Fact>
  );
}

/** Lists the writes that the same session made shortly before `write`. */
function JustBefore({ write }: { readonly write: ActivityWrite }) {
  const texts = useFeedLineTexts();
  const { atMs } = write;
  const { data } = useQuery(writesBeforeQuery(write));
  // Leave out descendants that were deleted together with this znode; `DeletedBelow` lists them.
  const isBelow = (each: ActivityWrite): boolean =>
    write.op === 'delete' && each.op === 'delete' && each.path?.startsWith(`${write.path}/`) === true;
  const near = (data?.writes ?? []).filter((each) => atMs - each.atMs <= BEFORE_MS && !isBelow(each));
  if (near.length === 0) return null;
  return (
    <>
      <h3>{texts.feed('justBefore')}</h3>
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

function ActionButtons({ entry, search, hasPast, onGo }: DetailsPaneProps) {
  const t = useFeedTexts();
  const failover = failoverOf(entry);
  const client =
    entry.kind === 'write' ? entry.write.client : entry.kind === 'sessionEnd' ? entry.client : null;
  const folder = entry.kind === 'znode' && entry.isBelow && entry.path !== '/' ? entry.path : null;
  return (
    <div className={`row ${css.acts}`}>
      {hasPast ? <PastTreeLink tree={treeBefore(entry)} /> : null}
      {failover === null ? null : (
        <Link
          to="/c/$conn/failover/$id"
          params={{ conn: currentEnsemble, id: String(failover) }}
          className={buttonClass()}
        >
          {t('openRecord')}
        </Link>
      )}
      {client === null ? null : (
        <Button onClick={() => onGo({ ...UNFILTERED, session: client.alias })}>{t('allOfSession')}</Button>
      )}
      {entry.kind === 'application' ? (
        <Button onClick={() => onGo({ ...UNFILTERED, application: entry.application })}>
          {t('allOfApplication')}
        </Button>
      ) : null}
      {folder === null || folder === search.path ? null : (
        <Button onClick={() => onGo({ ...UNFILTERED, path: folder })}>{t('group.filter')}</Button>
      )}
    </div>
  );
}

function failoverOf(entry: ActivityEntry): number | null {
  if (entry.kind === 'event') return entry.failover;
  return entry.kind === 'application' || entry.kind === 'sessionEnd'
    ? (entry.zookeeper?.failover ?? null)
    : null;
}
