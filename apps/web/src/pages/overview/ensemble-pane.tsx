import { Link } from '@tanstack/react-router';
import type { EnsembleView, MemberView } from '@vivarium/contract';
import { isAnswering, isPartlySeen, marginOf } from '@vivarium/timeline';
import { causeSentence, isSuperseded, recordedNames } from '../../shared/failover/cause-sentence.ts';
import { outageText } from '../../shared/failover/outage-text.ts';
import { startText } from '../../shared/failover/start-text.ts';
import { currentEnsemble } from '../../shared/http/address.ts';
import { formatTimestamp } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { areVotersDisputed, glyphOf, isLeadingMember, roleWord } from '../../shared/member/appearance.ts';
import { useClientColumn } from '../../shared/member/use-client-column.tsx';
import { useLagText } from '../../shared/member/use-lag-text.ts';
import { useShortenNames } from '../../shared/stores/member-names.ts';
import { Glyph } from '../../shared/ui/glyph.tsx';
import { Pane } from '../../shared/ui/pane.tsx';
import { Table } from '../../shared/ui/table/table.tsx';
import { useIsPhone } from '../../shared/ui/use-is-phone.ts';
import { type OverviewTranslate, useOverviewTexts } from './en.ts';
import css from './ensemble.module.css';
import { MemberStrip } from './member-strip.tsx';

/** Shows the members with their modes and connections, and the latest election. A row links to the member's actions. */
export function EnsemblePane({ ensemble }: { readonly ensemble: EnsembleView }) {
  const t = useTranslate();
  const tOverview = useOverviewTexts();
  if (useIsPhone())
    return (
      <Pane title={t('ensemble.title')} head={null} className={css.pane}>
        <MemberStrip ensemble={ensemble} />
      </Pane>
    );
  return (
    <Pane
      title={t('ensemble.title')}
      caption={captionOf(ensemble, tOverview)}
      className={css.pane}
      end={
        <Link to="/c/$conn/ensemble" params={{ conn: currentEnsemble }} className={css.more}>
          {t('failover.open')}
        </Link>
      }
    >
      <div className={css.body}>
        <Members ensemble={ensemble} />
      </div>
      <LatestElection ensemble={ensemble} />
    </Pane>
  );
}

function Members({ ensemble: { members, standing } }: { readonly ensemble: EnsembleView }) {
  const t = useTranslate();
  const shorten = useShortenNames();
  const tOverview = useOverviewTexts();
  const clients = useClientColumn();
  const lagText = useLagText();
  const role = (member: MemberView) => (
    <>
      {roleWord(member, standing, t)}
      {isLeadingMember(member, standing) || !isAnswering(member) || lagText(member) === null ? null : (
        <small>{lagText(member)}</small>
      )}
    </>
  );
  const link = (member: MemberView) => (
    <Link
      to="/c/$conn/ensemble"
      params={{ conn: currentEnsemble }}
      search={{ member: String(member.id) }}
      className={css.member}
    >
      <Glyph kind={glyphOf(member, standing)} size={14} />
      <span className="mono cut" title={member.name}>
        {shorten(member.name)}
      </span>
    </Link>
  );
  return (
    <Table
      label={t('members.title')}
      rows={members}
      rowKey={({ id }) => id}
      isFlush
      className={css.members}
      rowData={(member) => ({ 'data-kind': glyphOf(member, standing) })}
      columns={[
        { head: tOverview('members.member'), cell: link },
        { head: tOverview('members.role'), cell: role, className: css.role },
        clients,
      ]}
    />
  );
}

function LatestElection({ ensemble }: { readonly ensemble: EnsembleView }) {
  const t = useTranslate();
  const last = ensemble.failovers.at(-1);
  // The heading tells an outage that lasts.
  if (
    last === undefined ||
    last.cause.kind === 'started' ||
    (last.state === 'running' && last.toLeader === null)
  )
    return null;
  const outage = outageText(last, t);
  const hasLater = isSuperseded(last, ensemble.standing.epoch);
  return (
    <div className={css.election} data-testid="latest-election">
      <Link to="/c/$conn/failover/$id" params={{ conn: currentEnsemble, id: String(last.id) }}>
        {t(hasLater ? 'failover.lastRecorded' : 'failover.last')}
      </Link>
      <time className="label">{startText(last, t, formatTimestamp)}</time>
      <p>{causeSentence(last, recordedNames(last, ensemble), t)}</p>
      {outage === null ? null : (
        <p className="label">
          {t('failover.gap')} {outage}
        </p>
      )}
      {hasLater ? <p className="label">{t('failover.superseded')}</p> : null}
    </div>
  );
}

/** States how many voters may fail before writes stop. */
function captionOf({ standing }: EnsembleView, t: OverviewTranslate): string | null {
  const { verdict } = standing;
  if (verdict.kind === 'split') return t('ensemble.split');
  if (areVotersDisputed(standing)) return t('ensemble.differ');
  if (verdict.kind === 'unknown' || verdict.kind === 'unreachable') return null;
  const n = marginOf(verdict);
  if (n !== null) return t('ensemble.losable', { n });
  if (verdict.kind === 'led' || verdict.kind === 'leaderUnseen' || isPartlySeen(verdict))
    return t('ensemble.partly');
  return null;
}
