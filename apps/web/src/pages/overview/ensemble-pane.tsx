import { Link } from '@tanstack/react-router';
import type { EnsembleView, MemberView } from '@vivarium/contract';
import { marginOf } from '@vivarium/timeline';
import { useLanguage, useTranslate } from '../../shared/i18n/language.ts';
import {
  areVotersDisputed,
  glyphOf,
  isSilent,
  isUnobserved,
  lagText,
  leads,
} from '../../shared/member/appearance.ts';
import { Glyph } from '../../shared/ui/glyph.tsx';
import { Pane } from '../../shared/ui/pane.tsx';
import { useIsPhone } from '../../shared/ui/use-is-phone.ts';
import { here } from '../../shared/wire/address.ts';
import { type OverviewTranslate, useOverviewTexts } from './en.ts';
import css from './ensemble.module.css';
import { MemberStrip } from './member-strip.tsx';
import { StillRing } from './still-ring.tsx';

/** Shows who leads, who is in sync, and how many voters may still fail. A row links to the member's actions. */
export function EnsemblePane({ ensemble }: { readonly ensemble: EnsembleView }) {
  const t = useTranslate();
  const ct = useOverviewTexts();
  const { members, standing } = ensemble;
  if (useIsPhone())
    return (
      <Pane title={t('ensemble.title')} head={null} className={css.pane}>
        <MemberStrip ensemble={ensemble} />
      </Pane>
    );
  return (
    <Pane
      title={t('ensemble.title')}
      caption={captionOf(ensemble, ct)}
      className={css.pane}
      end={
        <Link to="/c/$conn/ensemble" params={{ conn: here }} className={css.more}>
          {t('failover.open')}
        </Link>
      }
    >
      <div className={css.body} data-single={members.length < 2}>
        {members.length < 2 ? null : <StillRing ensemble={ensemble} />}
        <table className={css.members}>
          <thead>
            <tr className="label">
              <th scope="col">{ct('members.member')}</th>
              <th scope="col">{ct('members.role')}</th>
              <th scope="col">{ct('members.lag')}</th>
            </tr>
          </thead>
          <tbody>
            {members.map((member) => (
              <Row key={member.id} member={member} kind={glyphOf(member, standing)} ensemble={ensemble} />
            ))}
          </tbody>
        </table>
      </div>
    </Pane>
  );
}

interface RowProps {
  readonly member: MemberView;
  readonly kind: ReturnType<typeof glyphOf>;
  readonly ensemble: EnsembleView;
}

function Row({ member, kind, ensemble }: RowProps) {
  const t = useTranslate();
  const ct = useOverviewTexts();
  const language = useLanguage();
  const { lagTxns } = member;
  const isLeader = leads(member, ensemble.standing);
  const lag = () => {
    if (isLeader || isSilent(member) || lagTxns === null) return '–';
    return lagTxns === 0 ? ct('members.inSync') : lagText(lagTxns, t, language);
  };
  return (
    <tr data-leads={isLeader} data-kind={kind}>
      <th scope="row">
        <Link
          to="/c/$conn/ensemble"
          params={{ conn: here }}
          search={{ member: String(member.id) }}
          className={css.member}
        >
          <Glyph kind={kind} size={14} />
          <span className="mono" title={member.name}>
            {member.name}
          </span>
        </Link>
      </th>
      <td className={css.role}>
        {isSilent(member)
          ? isUnobserved(member)
            ? t('member.unobserved')
            : ct('members.silent')
          : t(member.isShared && kind === 'follower' ? 'member.shared' : `glyph.${kind}`)}
      </td>
      <td className="mono">{lag()}</td>
    </tr>
  );
}

/** States how many voters may fail before writes stop. */
function captionOf({ standing }: EnsembleView, ct: OverviewTranslate): string | null {
  const { verdict } = standing;
  if (verdict.kind === 'split') return ct('ensemble.split');
  if (areVotersDisputed(standing)) return ct('ensemble.differ');
  const n = marginOf(verdict);
  if (n !== null) return ct('ensemble.losable', { n });
  if (verdict.kind === 'led' || verdict.kind === 'leaderUnseen' || 'isUncertain' in verdict)
    return ct('ensemble.partly');
  return verdict.kind === 'standalone' ? null : ct('ensemble.noLeader');
}
