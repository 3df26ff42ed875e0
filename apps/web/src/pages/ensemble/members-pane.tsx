import { Link } from '@tanstack/react-router';
import type { EnsembleView, MemberView } from '@vivarium/contract';
import { stopSafetyOf } from '@vivarium/timeline';
import { Copy } from 'lucide-react';
import { useWordTexts } from '../../shared/four-letter/en.ts';
import { useExplain, useTranslate } from '../../shared/i18n/language.ts';
import {
  glyphOf,
  isSilent,
  isUnobserved,
  isUnreachable,
  lagShare,
  lagText,
  leads,
  modeLine,
  statusText,
} from '../../shared/member/appearance.ts';
import { UnobservedNote } from '../../shared/member/unobserved-note.tsx';
import { can } from '../../shared/stores/capabilities.ts';
import { useServerNowMs } from '../../shared/stores/clock.ts';
import { keeperRelease } from '../../shared/stores/keeper.ts';
import { useShorten } from '../../shared/stores/member-names.ts';
import { Button, Choice } from '../../shared/ui/button.tsx';
import { copyText } from '../../shared/ui/copy.ts';
import { Glyph } from '../../shared/ui/glyph.tsx';
import { Pane } from '../../shared/ui/pane.tsx';
import { type MemberPanelName, PANELS } from '../../shared/url/page-search.ts';
import { here } from '../../shared/wire/address.ts';
import { useEnsembleTexts } from './en.ts';
import css from './ensemble.module.css';
import { MemberActions } from './member-actions.tsx';
import { Pulse } from './pulse.tsx';

export interface MembersPaneProps {
  readonly ensemble: EnsembleView;
  readonly selected: number | null;
  /** The open panel of the selected member. */
  readonly panel: MemberPanelName | null;
  readonly onSelect: (id: number | null) => void;
  readonly onPanel: (panel: MemberPanelName) => void;
}

/** Shows a card for each member with its status, like running `zkServer.sh status` on every server. */
export function MembersPane({ ensemble, selected, panel, onSelect, onPanel }: MembersPaneProps) {
  const t = useTranslate();
  const et = useEnsembleTexts();
  const copy = () => copyText(statusText(ensemble, t), t('members.copied'));
  return (
    <Pane
      title={t('members.title')}
      className={css.members}
      end={
        <Button look="quiet" onClick={() => void copy()}>
          <Copy size={14} />
          {t('members.copy')}
        </Button>
      }
    >
      <ul className={css.cards}>
        {ensemble.members.map((member) => (
          <MemberCard
            key={member.id}
            ensemble={ensemble}
            member={member}
            isOpen={selected === member.id}
            panel={panel}
            onPanel={onPanel}
            onToggle={() => onSelect(selected === member.id ? null : member.id)}
          />
        ))}
      </ul>
      <UnobservedNote />
      {can(ensemble, 'reconfig') ? (
        <p className={css.change}>
          <Link to="/c/$conn/members" params={{ conn: here }} className={css.open}>
            {et('changeMembers')}
          </Link>
        </p>
      ) : null}
    </Pane>
  );
}

interface MemberCardProps extends Pick<MembersPaneProps, 'ensemble' | 'panel' | 'onPanel'> {
  readonly member: MemberView;
  readonly isOpen: boolean;
  readonly onToggle: () => void;
}

function MemberCard({ ensemble, member, isOpen, panel, onPanel, onToggle }: MemberCardProps) {
  const t = useTranslate();
  const shorten = useShorten();
  const wt = useWordTexts();
  const explain = useExplain();
  const kind = glyphOf(member, ensemble.standing);
  const keeper = keeperRelease(member);
  if (isUnobserved(member)) return <UnobservedCard member={member} />;
  return (
    <li
      className={css.card}
      data-leads={leads(member, ensemble.standing)}
      data-open={isOpen}
      data-testid={`member-card-${member.name}`}
      data-kind={kind}
    >
      <button type="button" className={css.head} aria-expanded={isOpen} onClick={onToggle}>
        <Glyph kind={kind} size={22} />
        <span className={css.name} title={member.name}>
          {shorten(member.name)}
        </span>
        <span className={css.mode} data-testid="mode">
          {modeLine(member, t)}
        </span>
        <span className={css.facts} data-old={isSilent(member)}>
          <span data-figure="zxid">{member.zxid ?? '—'}</span>
          <Lag member={member} />
        </span>
        <Pulse member={member} />
        <LagBar ensemble={ensemble} member={member} kind={kind} />
      </button>
      <p className={`label ${css.foot}`}>
        <StopNote ensemble={ensemble} member={member} />
        <Vote member={member} />
        {keeper === null ? null : <span data-testid="keeper">{keeper}</span>}
        {member.cause === null ? null : (
          <span className={css.cause} data-testid="cause">
            {shorten(explain(member))}
          </span>
        )}
      </p>
      {isOpen && member.isPolled !== false ? (
        <div className={css.opened}>
          <p className={`mono label ${css.address}`}>{member.address}</p>
          <p className="label">
            <Age member={member} />
            {member.nodeCount === null ? null : ` · ${t('member.znodes', { n: member.nodeCount })}`}
            {member.connections === null ? null : ` · ${t('member.connections', { n: member.connections })}`}
          </p>
          <Choice
            label={wt('panels')}
            value={panel}
            onChoose={onPanel}
            options={PANELS.map((value) => ({ value, text: wt(`panel.${value}`) }))}
          />
        </div>
      ) : null}
      {isOpen ? <MemberActions ensemble={ensemble} member={member} /> : null}
    </li>
  );
}

function UnobservedCard({ member }: { readonly member: MemberView }) {
  const t = useTranslate();
  const shorten = useShorten();
  const et = useEnsembleTexts();
  return (
    <li className={css.card} data-testid={`member-card-${member.name}`} data-kind="unknown">
      <div className={css.head}>
        <Glyph kind="unknown" size={22} />
        <span className={css.name} title={member.name}>
          {shorten(member.name)}
        </span>
        <span className={css.mode} data-testid="mode">
          {modeLine(member, t)}
        </span>
      </div>
      <p className={`label ${css.foot}`}>
        <span>{et(member.role === 'observer' ? 'configured.observer' : 'configured.voter')}</span>
        <Vote member={member} />
      </p>
    </li>
  );
}

/** Shows the member's group and weight, if the configuration has any. */
function Vote({ member: { group, weight = 1 } }: { readonly member: MemberView }) {
  const et = useEnsembleTexts();
  return group === undefined ? null : <span>{et('vote', { group, weight })}</span>;
}

/** Says whether the member can be stopped safely. For a member that is not running, says when it last answered. */
function StopNote({ ensemble, member }: { readonly ensemble: EnsembleView; readonly member: MemberView }) {
  const et = useEnsembleTexts();
  const { members, standing } = ensemble;
  const { cuts, verdict } = standing;
  const leader = verdict.kind === 'led' ? verdict.leader : null;
  const safety = stopSafetyOf(
    { members, cuts, leader, isLeaderUnseen: verdict.kind === 'leaderUnseen' },
    member.id,
  );
  if (safety === null || isUnreachable(member)) return <Age member={member} />;
  const { outcome, after, needed, margin = after - needed } = safety;
  // Head counts explain the outcome only if all voters are observed and weigh the same.
  const isCounted = safety.margin === undefined;
  const isBare =
    outcome === 'quorumLost' ? !isCounted : margin === null || (margin === 0 && member.group !== undefined);
  const key =
    isBare && (outcome === 'safe' || outcome === 'newElection' || outcome === 'quorumLost')
      ? (`${outcome}.bare` as const)
      : outcome;
  return (
    <span data-testid="stop" data-outcome={outcome} className={css.stop}>
      {et(`stop.${key}`, { n: margin ?? 0, after, needed })}
    </span>
  );
}

function Lag({ member }: { readonly member: MemberView }) {
  const t = useTranslate();
  if (member.lagTxns === null || isSilent(member))
    return <span className={css.lag}>{t('member.lagUnknown')}</span>;
  return (
    <span className={css.lag} data-figure="lag" data-far={member.lagTxns > 10}>
      {lagText(member.lagTxns, t)}
    </span>
  );
}

/**
 * Replication lag bar. A full bar means that the member is in sync. All members share one scale: an empty bar stands
 * for the largest lag of any member, or for 10 transactions if that is more.
 */
function LagBar({ ensemble, member, kind }: { ensemble: EnsembleView; member: MemberView; kind: string }) {
  const share = isUnreachable(member) ? null : lagShare(member, ensemble.members);
  return (
    <svg className={css.bar} viewBox="0 0 100 5" preserveAspectRatio="none" aria-hidden="true">
      <rect width="100" height="5" className={css.track} />
      {share === null ? null : (
        <rect width={Math.max(1, share * 100)} height="5" className={css.fill} data-kind={kind} />
      )}
    </svg>
  );
}

function Age({ member }: { readonly member: MemberView }) {
  const t = useTranslate();
  const nowMs = useServerNowMs();
  if (member.thread === 'paused' && member.pausedUntilMs !== null) {
    const s = Math.max(0, Math.ceil((member.pausedUntilMs - nowMs) / 1_000));
    return <span>{t('member.pausedFor', { s })}</span>;
  }
  if (member.polledAtMs === null) return <span>{t('member.never')}</span>;
  const ageS = Math.floor((nowMs - member.polledAtMs) / 1_000);
  return <span>{ageS < 2 ? t('member.ageNow') : t('member.age', { s: ageS })}</span>;
}
