import type { EnsembleView, MemberView } from '@vivarium/contract';
import { isAnswering, isInSync, isStoppedOnRequest, isUnreachable, judgeStop } from '@vivarium/timeline';
import { Check, ChevronDown, ChevronRight, CircleHelp, Copy, OctagonX, Vote } from 'lucide-react';
import { useExplainReason, useTranslate } from '../../shared/i18n/language.ts';
import {
  glyphOf,
  isLeadingMember,
  isUnobserved,
  judgedEnsemble,
  lagText,
  modeLine,
  statusText,
} from '../../shared/member/appearance.ts';
import { UnobservedNote } from '../../shared/member/unobserved-note.tsx';
import { useClientColumn } from '../../shared/member/use-client-column.tsx';
import { keeperRelease } from '../../shared/stores/keeper.ts';
import { useShortenNames } from '../../shared/stores/member-names.ts';
import { isBehind, useStream } from '../../shared/stores/stream-store.ts';
import { Button } from '../../shared/ui/button.tsx';
import { copyText } from '../../shared/ui/copy.ts';
import { Glyph } from '../../shared/ui/glyph.tsx';
import { Pane } from '../../shared/ui/pane.tsx';
import { Table, UnknownValue } from '../../shared/ui/table/table.tsx';
import type { MemberPanelName } from '../../shared/url/page-search.ts';
import { ClientPortsForm, SpareAddresses } from './connection-advice.tsx';
import { useEnsembleTexts } from './en.ts';
import css from './ensemble.module.css';
import { isVivariums } from './member-actions.tsx';
import { Age, formatMs, MemberDetails } from './member-details.tsx';
import { Reasons } from './reasons.tsx';

const STOP_ICONS = {
  safe: Check,
  newElection: Vote,
  unknown: CircleHelp,
  quorumLost: OctagonX,
  noQuorum: OctagonX,
  onlyServer: OctagonX,
};

const isObserver = ({ role, mode }: MemberView): boolean => role === 'observer' || mode === 'observer';

export interface MembersPaneProps {
  readonly ensemble: EnsembleView;
  readonly selected: number | null;
  /** The open panel of the selected member. */
  readonly panel: MemberPanelName | null;
  readonly onSelect: (id: number | null) => void;
  readonly onPanel: (panel: MemberPanelName) => void;
}

/** Shows the status of each member, like running `zkServer.sh status` on every server. */
export function MembersPane({ ensemble, selected, panel, onSelect, onPanel }: MembersPaneProps) {
  const t = useTranslate();
  const tEnsemble = useEnsembleTexts();
  const shorten = useShortenNames();
  const explain = useExplainReason();
  const { members, standing } = ensemble;
  const clients = useClientColumn(members);
  const isReplaced = (member: MemberView): boolean =>
    member.mode === 'leader' && isAnswering(member) && glyphOf(member, standing) === 'unknown';
  const mode = (member: MemberView) => (
    <span className={css.mode} data-testid="mode">
      <Glyph kind={glyphOf(member, standing)} size={18} />
      {isReplaced(member) ? t('member.noMode') : modeLine(member, t)}
    </span>
  );
  const latency = (member: MemberView) =>
    member.latencyMs === null || member.cause !== null ? <UnknownValue /> : formatMs(member.latencyMs.avg);
  const advice = (member: MemberView) => (
    <>
      {isUnobserved(member) ? <UnknownValue /> : <StopNote ensemble={ensemble} member={member} />}
      {member.cause === null ||
      (member.reason !== null && isStoppedOnRequest(member.reason)) ||
      member.thread === 'paused' ||
      member.reason?.code === 'notServing' ? null : (
        <p className="label" data-testid="cause">
          {shorten(explain(member))}
        </p>
      )}
    </>
  );
  const copy = () => copyText(statusText(ensemble, t), t('members.copied'));
  return (
    <Pane
      title={t('members.title')}
      end={
        <Button variant="quiet" onClick={() => void copy()}>
          <Copy size={14} />
          {t('members.copy')}
        </Button>
      }
    >
      <Table
        label={t('members.title')}
        className={css.members}
        rows={members}
        rowKey={({ id }) => id}
        rowData={(member) => ({
          'data-testid': `member-card-${member.name}`,
          'data-kind': glyphOf(member, standing),
          'data-leads': isLeadingMember(member, standing),
          'data-server': member.server ?? undefined,
        })}
        isStacked
        isUrgent
        details={(member) =>
          member.id === selected ? <MemberDetails {...{ ensemble, member, panel, onPanel }} /> : null
        }
        columns={[
          {
            head: tEnsemble('column.member'),
            cell: (member) => <Name {...{ member, selected, onSelect }} />,
          },
          { head: tEnsemble('column.mode'), cell: mode, variant: 'mono' },
          { head: 'zxid', cell: (member) => <Zxid member={member} />, variant: 'mono' },
          { head: tEnsemble('column.lag'), cell: (member) => <Lag member={member} /> },
          clients,
          {
            head: tEnsemble('column.latency'),
            hint: tEnsemble('column.latency.hint'),
            cell: latency,
            variant: 'number',
          },
          {
            head: tEnsemble('column.version'),
            cell: (member) => <Version member={member} />,
            variant: 'mono',
          },
          { head: tEnsemble('column.stop'), cell: advice, fit: 'wrap', className: css.advice },
        ]}
      />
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

/** Opens the member's details. Below the name is its place in the configuration. */
function Name({ member, selected, onSelect }: MemberProps & Pick<MembersPaneProps, 'selected' | 'onSelect'>) {
  const t = useEnsembleTexts();
  const shorten = useShortenNames();
  const { id, name, server = null, role, group, weight = 1 } = member;
  const isOpen = id === selected;
  const Chevron = isOpen ? ChevronDown : ChevronRight;
  const seat = [
    server === null ? [] : `server.${server}`,
    role === 'observer' ? t('role.observer') : [],
    group === undefined ? [] : t('vote', { group, weight }),
  ];
  return (
    <button
      type="button"
      className={css.name}
      title={name}
      aria-expanded={isOpen}
      disabled={isUnobserved(member)}
      onClick={() => onSelect(isOpen ? null : id)}
    >
      <Chevron size={14} />
      <b>{shorten(name)}</b>
      <span className="label">{seat.flat().join(' · ')}</span>
    </button>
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
  const safety = judgeStop(judgedEnsemble(ensemble), member.id);
  if (safety === null || isUnreachable(member))
    return member.polledAtMs === null ? null : <Age member={member} />;
  const { after, needed } = safety;
  // A warning stays, but an old state must not encourage anybody to stop a member.
  const isWithheld = isLate && (safety.outcome === 'safe' || safety.outcome === 'newElection');
  const isAlone = safety.outcome === 'noQuorum' && ensemble.members.length === 1;
  const outcome = isWithheld ? 'unknown' : isAlone ? 'onlyServer' : safety.outcome;
  // Head counts explain the outcome only if all voters are observed and weigh the same.
  const isBare = outcome === 'quorumLost' && safety.margin !== undefined;
  const key = isBare ? 'quorumLost.bare' : outcome === 'safe' && isObserver(member) ? 'observer' : outcome;
  const isSplit = outcome === 'onlyServer' && ensemble.standing.verdict.kind === 'split';
  const Icon = STOP_ICONS[outcome];
  return (
    <span data-testid="stop" data-outcome={outcome} className={css.stop}>
      <Icon size={15} />
      {t(isWithheld ? 'stop.behind' : `stop.${isSplit ? 'ownTree' : key}`, { after, needed })}
    </span>
  );
}

function Lag({ member }: MemberProps) {
  const t = useTranslate();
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
    <span className={css.lag} data-figure="lag" data-far={member.lagTxns > 10 || !isInSync(member)}>
      {lagText(member.lagTxns, t)}
    </span>
  );
}
