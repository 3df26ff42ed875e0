import { stopAdviceOf } from '@vivarium/base';
import type { EnsembleView, MemberView, SeriesPage } from '@vivarium/contract';
import { isAnswering, isInSync, isStoppedOnRequest, stateName } from '@vivarium/timeline';
import { isVivariums } from '../../shared/control/member-controls.ts';
import { ActiveWindows, MaintenanceMark } from '../../shared/health/maintenance.tsx';
import { useExplainReason, useTranslate } from '../../shared/i18n/language.ts';
import { glyphOf, isLeadingMember, isUnobserved, modeWord } from '../../shared/member/appearance.ts';
import { UnobservedNote } from '../../shared/member/unobserved-note.tsx';
import { useClientColumn } from '../../shared/member/use-client-column.tsx';
import { useLagText } from '../../shared/member/use-lag-text.ts';
import { keeperRelease } from '../../shared/stores/keeper.ts';
import { useShortenNames } from '../../shared/stores/member-names.ts';
import { isBehind, useStream } from '../../shared/stores/stream-store.ts';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { Glyph } from '../../shared/ui/notes/glyph.tsx';
import { StatusIcon } from '../../shared/ui/notes/status.tsx';
import { Table, UnknownValue } from '../../shared/ui/table/table.tsx';
import { Age } from './answer-age.tsx';
import { ClientPortsForm, SpareAddresses } from './connection-advice.tsx';
import { useEnsembleTexts } from './en.ts';
import css from './ensemble.module.css';
import { useTrendColumns } from './member-trends.tsx';
import { Reasons } from './reasons.tsx';
import { isMember, type MemberColumn, type ServerRow, serverColumn } from './uncounted-rows.tsx';

const STOP_LEVELS = {
  safe: 'ok',
  newElection: 'advice',
  unknown: 'unknown',
  quorumLost: 'soon',
  noQuorum: 'soon',
  onlyServer: 'soon',
} as const;

export interface MembersPaneProps {
  readonly ensemble: EnsembleView;
  readonly lastHour: SeriesPage | undefined;
  readonly selected: number | undefined;
  readonly onSelect: (id: number) => void;
}

/** Shows the status of each member, like running `zkServer.sh status` on every server. */
export function MembersPane({ ensemble, lastHour, selected, onSelect }: MembersPaneProps) {
  const t = useTranslate();
  const tEnsemble = useEnsembleTexts();
  const shorten = useShortenNames();
  const explain = useExplainReason();
  const { members, standing } = ensemble;
  const clients = useClientColumn();
  const { modes, requests, latency } = useTrendColumns(lastHour);
  const isReplaced = (member: MemberView): boolean =>
    member.mode === 'leader' && isAnswering(member) && glyphOf(member, standing) === 'unknown';
  const mode = (member: MemberView) => (
    <span className={css.marked} data-testid="mode">
      <Glyph kind={glyphOf(member, standing)} size={16} />
      {isReplaced(member) ? t('glyph.unknown') : modeWord(member, t)}
      <MaintenanceMark member={member} />
    </span>
  );
  const advice = (member: MemberView) => (
    <>
      {isUnobserved(member) ? <UnknownValue /> : <StopNote ensemble={ensemble} member={member} />}
      {member.reason === null ||
      isStoppedOnRequest(member.reason) ||
      member.thread === 'paused' ||
      member.reason.code === 'notServing' ? null : (
        <p className="label" data-testid="cause">
          {shorten(explain(member.reason))}
        </p>
      )}
    </>
  );
  const columns: MemberColumn[] = [
    {
      head: tEnsemble('column.member'),
      cell: (member) => <Name member={member} />,
      uncountedCell: ({ sid, host }) => <b>{`server.${sid} (${host})`}</b>,
    },
    {
      head: tEnsemble('column.mode'),
      cell: mode,
      uncountedCell: () => tEnsemble('uncounted'),
    },
    modes,
    { head: 'zxid', cell: (member) => <Zxid member={member} />, variant: 'mono' },
    { head: tEnsemble('column.lag'), cell: (member) => <Lag member={member} /> },
    clients,
    requests,
    latency,
    {
      head: tEnsemble('column.version'),
      cell: (member) => <Version member={member} />,
      variant: 'mono',
    },
    { head: tEnsemble('column.stop'), cell: advice, fit: 'wrap', className: css.advice },
  ];
  const rows: ServerRow[] = [...members, ...(standing.uncountedServers ?? [])];
  const dataOf = (member: MemberView) => ({
    'data-testid': `member-card-${member.name}`,
    'data-kind': glyphOf(member, standing),
    'data-leads': isLeadingMember(member, standing),
    'data-server': member.server ?? undefined,
  });
  return (
    <Pane title={t('members.title')} head={null}>
      <Table
        label={t('members.title')}
        className={css.members}
        rows={rows}
        rowKey={(row) => (isMember(row) ? row.id : `server.${row.sid}`)}
        rowData={(row) => (isMember(row) ? dataOf(row) : { 'data-testid': `uncounted-${row.sid}` })}
        isStacked
        isUrgent
        current={selected}
        onOpen={(row) => isMember(row) && onSelect(row.id)}
        columns={columns.map(serverColumn)}
      />
      <ActiveWindows />
      <Reasons ensemble={ensemble} />
      {standing.portsUnknownAt === undefined ? (
        <UnobservedNote />
      ) : (
        <ClientPortsForm host={standing.portsUnknownAt} />
      )}
      <SpareAddresses standing={standing} />
    </Pane>
  );
}

interface MemberProps {
  readonly member: MemberView;
}

/** Names a member, and says that it is an observer while its mode does not. */
function Name({ member }: MemberProps) {
  const t = useEnsembleTexts();
  const shorten = useShortenNames();
  const { name, role, mode } = member;
  const isShownByMode = mode === 'observer' && isInSync(member);
  return (
    <>
      <b title={name}>{shorten(name)}</b>
      {role === 'observer' && !isShownByMode ? <span className="label"> {t('role.observer')}</span> : null}
    </>
  );
}

function Zxid({ member }: MemberProps) {
  if (member.zxid === null) return <UnknownValue />;
  return (
    <span className={css.zxid} data-figure="zxid" data-old={!isAnswering(member)}>
      {member.zxid}
    </span>
  );
}

/** Leaves out the commit hash and the build date. */
function Version({ member }: MemberProps) {
  const keeper = keeperRelease(member);
  if (keeper !== null) return <span data-testid="keeper">{keeper}</span>;
  if (member.version === null) return <UnknownValue />;
  return (
    <span title={member.version}>
      {member.version.replace(/[-,].*/, isVivariums(member) ? '-vivarium' : '')}
    </span>
  );
}

/** Says whether the member can be stopped safely. For a member that is not running, says when it last answered. */
function StopNote({ ensemble, member }: { readonly ensemble: EnsembleView; readonly member: MemberView }) {
  const t = useEnsembleTexts();

  const isLate = useStream(isBehind);
  const advice = stopAdviceOf(ensemble, member);
  const state = stateName(member.condition);
  if (advice === null)
    return member.polledAtMs === null ? null : (
      <span data-testid="silent">
        {state !== 'paused' && t(state === 'down' ? 'stop.alreadyDown' : 'stop.silent')}
        <Age member={member} />
      </span>
    );
  // A warning stays, but an old state must not encourage anybody to stop a member.
  const isWithheld = isLate && advice.isSafe;
  const outcome = isWithheld ? 'unknown' : advice.outcome;
  return (
    <span
      data-testid="stop"
      data-outcome={outcome}
      className={css.marked}
      title={outcome === 'newElection' && !isVivariums(member) ? t('cannotHandOver') : undefined}
    >
      <StatusIcon level={STOP_LEVELS[outcome]} />
      {t(isWithheld ? 'stop.behind' : advice.key, advice.fill)}
    </span>
  );
}

function Lag({ member }: MemberProps) {
  const t = useTranslate();
  const lag = useLagText()(member);
  if (
    member.lagTxns === null ||
    !isAnswering(member) ||
    (member.lagTxns === 0 && !isInSync(member)) ||
    member.condition.reason === 'saysSo'
  )
    return (
      <span className={css.lag}>
        <UnknownValue />
      </span>
    );
  return (
    <span className={css.lag} data-figure="lag" data-far={lag !== null}>
      {lag ?? t('member.inStep')}
    </span>
  );
}
