import type { BlastRadius, EndedSession, Fault, SessionPage, SessionView } from '@vivarium/contract';
import { TICK_MS } from '@vivarium/timeline';
import { RefreshCw } from 'lucide-react';
import { useState } from 'react';
import type { ProductSessionRole } from '../../shared/applications/session-roles.ts';
import { BlockedLink, UnansweredCommands } from '../../shared/four-letter/unanswered-commands.tsx';
import { formatCount, formatTime, formatTimestamp } from '../../shared/i18n/format.ts';
import { useCapability } from '../../shared/stores/capabilities.ts';
import { useWriteDisabledReason } from '../../shared/stores/disabled-reason.ts';
import { useMemberName } from '../../shared/stores/member-names.ts';
import { useSessionId } from '../../shared/stores/session-ids.ts';
import { isLeaderless, useStream } from '../../shared/stores/stream-store.ts';
import { Button, IconButton } from '../../shared/ui/controls/button.tsx';
import { Fact, Facts } from '../../shared/ui/layout/facts.tsx';
import { Details } from '../../shared/ui/layout/list-page.tsx';
import { PathLink } from '../../shared/ui/links/links.tsx';
import { FaultNote } from '../../shared/ui/notes/fault-note.tsx';
import { copyText } from '../../shared/ui/output/copy.ts';
import { BlastLists } from './blast-lists.tsx';
import { useSessionTexts } from './en.ts';
import css from './sessions.module.css';

const PATHS_MAX = 100;

export interface SessionPaneProps {
  readonly alias: string;
  /** The polled list, which was asked for this session; undefined while it loads. */
  readonly list: SessionPage | undefined;
  /** Name of the client; null if nothing is known about it. */
  readonly name: string | null;
  /** The client's role in a recognised product such as Kafka, for example "broker 3". */
  readonly role: ProductSessionRole | undefined;
  readonly blast: BlastRadius | undefined;
  readonly fault: Fault | null;
  /** Whether a session that the server does not find has ended, and is not merely unlisted. */
  readonly isEndProven: boolean;
  /** Whether it needs its own link to what cannot be seen. */
  readonly hasLink: boolean;
  readonly onClose: () => void;
  readonly onAgain: () => void;
  /** Closes the details and returns to the summary. */
  readonly onBack: () => void;
}

/** Details of a session and the effects of closing it. */
export function SessionPane(props: SessionPaneProps) {
  const { alias, list, name, role, blast, fault, isEndProven, hasLink, onClose, onAgain, onBack } = props;
  const id = useSessionId()(alias);
  const t = useSessionTexts();
  const hasNoLeader = useStream(isLeaderless);
  const listed = list?.named.find((each) => each.alias === alias);
  const ended = list?.ended?.sessions.find((each) => each.alias === alias);
  // A list that has never had the session may be older than it.
  const [lastListed, setLastListed] = useState(listed);
  if (listed !== undefined && listed !== lastListed) setLastListed(listed);
  const hasLeftList = list !== undefined && listed === undefined && lastListed !== undefined;
  const isMissing = hasLeftList || ended !== undefined || fault?.code === 'NO_SUCH_SESSION';
  const count = listed?.ephemeralCount ?? null;
  const hasChanged = count !== null && count !== (blast?.session.ephemeralCount ?? count);
  return (
    <Details
      title={name ?? id}
      caption={isMissing ? undefined : t('detailCaption')}
      label={t('detail')}
      testId="blast"
      onClose={onBack}
      end={<IconButton icon={RefreshCw} label={t('again')} variant="quiet" onClick={onAgain} />}
    >
      {isMissing ? null : <FaultNote fault={fault} />}
      {isMissing ? (
        <Ended
          id={id}
          ended={ended}
          last={lastListed}
          blast={blast}
          isProven={ended !== undefined || (isEndProven && !hasNoLeader)}
        />
      ) : blast === undefined ? (
        fault === null && <p className="note">{t('asking')}</p>
      ) : (
        <>
          {role === undefined ? null : (
            <p className={css.part} data-testid="impact">
              <strong>{role.impact}</strong>
            </p>
          )}
          <SessionFacts
            session={listed === undefined ? blast.session : { ...listed, id: blast.session.id }}
          />
          {hasChanged ? (
            <p className="note" role="status">
              {t('changed', { n: count })}
            </p>
          ) : null}
          <BlastLists blast={blast} />
          <UnansweredCommands blind={blast.blind} isBrief />
          <div className={`row ${css.tools}`}>
            {fault === null ? <CloseButton onClose={onClose} /> : null}
            {blast.session.id === null ? null : <CopyId id={blast.session.id} />}
            {hasLink ? <BlockedLink blind={blast.blind} /> : null}
          </div>
        </>
      )}
    </Details>
  );
}

interface EndedProps extends Pick<SessionPaneProps, 'blast'> {
  readonly id: string;
  /** False if the session is only missing from an incomplete list. */
  readonly isProven: boolean;
  /** The record of the end. */
  readonly ended: EndedSession | undefined;
  /** The session as the list last had it. */
  readonly last: SessionView | undefined;
}

const TEXTS = {
  closed: ['gone.closed', 'gone.deleted'],
  expired: ['gone.expired', 'gone.deleted'],
  unknown: ['gone', 'gone.lastOwned'],
  unlisted: ['notListed', 'gone.lastSeen'],
} as const;

/** Says that a session has ended, and which ephemeral znodes went with it. */
function Ended({ id, isProven, ended, last, blast }: EndedProps) {
  const t = useSessionTexts();
  const n = ended?.ephemeralCount ?? last?.ephemeralCount ?? blast?.session.ephemeralCount ?? 0;
  const known = blast?.session.ephemeralCount === n ? blast.vanishing.map(({ path }) => path) : [];
  const paths = (ended?.paths.length ? ended.paths : known).slice(0, PATHS_MAX);
  const how = ended?.how ?? 'unknown';
  const [note, heading] = TEXTS[isProven ? how : 'unlisted'];
  return (
    <>
      <p className="note" role="status">
        {t(note, { alias: id })}
      </p>
      {n === 0 ? null : (
        <section className={css.part}>
          <h3>{t(heading, { n })}</h3>
          <ul>
            {paths.map((path) => (
              <li key={path} className="row">
                <PathLink path={path} />
              </li>
            ))}
            {paths.length > 0 && n > paths.length ? (
              <li className="soft">{t('more', { n: n - paths.length })}</li>
            ) : null}
          </ul>
        </section>
      )}
    </>
  );
}

function SessionFacts({ session }: { readonly session: SessionView }) {
  const t = useSessionTexts();
  const nameOfMember = useMemberName();
  const name = session.member === null ? null : nameOfMember(session.member);
  const { address, timeoutMs, establishedMs, lastOp, lastSeenMs, received, sent, id } = session;
  const rows: readonly (readonly [string, string | null, string?])[] = [
    ...(id === null ? [] : [[t('id'), id, t('idHint')] as const]),
    [t('address'), address ?? session.lastAddress ?? null],
    [t('member'), name],
    [t('since'), establishedMs === null ? null : formatTimestamp(establishedMs)],
    [t('timeout'), timeoutMs === null ? null : t('ms', { s: Math.round(timeoutMs / 100) / 10 })],
    // The leader rounds a session's deadline up to a tick.
    [
      t('lastSeen'),
      lastSeenMs === null ? null : `${formatTime(lastSeenMs - TICK_MS)} – ${formatTime(lastSeenMs)}`,
    ],
    [t('lastOp'), lastOp],
    [
      t('traffic'),
      received === null || sent === null ? null : `${formatCount(received)}, ${formatCount(sent)}`,
    ],
  ];
  return (
    <div className={css.part}>
      <Facts>
        {rows
          .filter(([, value]) => value !== null)
          .map(([label, value, hint]) => (
            <Fact key={label} name={label}>
              <span className="mono" title={hint}>
                {value}
              </span>
            </Fact>
          ))}
      </Facts>
    </div>
  );
}

function CopyId({ id }: { readonly id: string }) {
  const t = useSessionTexts();
  return <Button onClick={() => copyText(id, t('copied'))}>{t('copyId')}</Button>;
}

/** Button that closes a session. For an external ensemble, where that is impossible, shows a note instead. */
function CloseButton({ onClose }: { readonly onClose: () => void }) {
  const t = useSessionTexts();
  const canClose = useCapability('closeSessions');
  const disabledReason = useWriteDisabledReason('operate');
  if (!canClose) return <span className="soft">{t('notOurs')}</span>;
  return (
    <>
      <Button variant="danger" disabledReason={disabledReason} onClick={onClose}>
        {t('close')}
      </Button>
      {disabledReason === null ? null : <span className="soft">{disabledReason}</span>}
    </>
  );
}
