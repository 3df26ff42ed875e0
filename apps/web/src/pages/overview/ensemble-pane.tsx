import { Link } from '@tanstack/react-router';
import type { EnsembleView, MemberView } from '@vivarium/contract';
import { isAnswering } from '@vivarium/timeline';
import { MaintenanceMark } from '../../shared/health/maintenance.tsx';
import { currentEnsemble } from '../../shared/http/address.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { glyphOf, isLeadingMember, roleWord } from '../../shared/member/appearance.ts';
import { useClientColumn } from '../../shared/member/use-client-column.tsx';
import { useLagText } from '../../shared/member/use-lag-text.ts';
import { useShortenNames } from '../../shared/stores/member-names.ts';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { useIsPhone } from '../../shared/ui/layout/use-is-phone.ts';
import { Glyph } from '../../shared/ui/notes/glyph.tsx';
import { Table } from '../../shared/ui/table/table.tsx';
import { useOverviewTexts } from './en.ts';
import css from './ensemble.module.css';
import { MemberStrip } from './member-strip.tsx';

/** Shows the members with their modes and connections. A row links to the member's actions. */
export function EnsemblePane({ ensemble }: { readonly ensemble: EnsembleView }) {
  const t = useTranslate();
  const tOverview = useOverviewTexts();
  if (useIsPhone())
    return (
      <Pane title={t('members.title')} head={null} className={css.pane}>
        <MemberStrip ensemble={ensemble} />
      </Pane>
    );
  return (
    <Pane
      title={t('members.title')}
      className={css.pane}
      end={
        <Link to="/c/$conn/ensemble" params={{ conn: currentEnsemble }}>
          {tOverview('members.details')}
        </Link>
      }
    >
      <Members ensemble={ensemble} />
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
    <span className={css.mode}>
      <Glyph kind={glyphOf(member, standing)} size={14} />
      {roleWord(member, standing, t)}
      {isLeadingMember(member, standing) || !isAnswering(member) || lagText(member) === null ? null : (
        <span className="label">{lagText(member)}</span>
      )}
      <MaintenanceMark member={member} />
    </span>
  );
  const link = (member: MemberView) => (
    <Link
      to="/c/$conn/ensemble"
      params={{ conn: currentEnsemble }}
      search={{ member: String(member.id) }}
      className={`cut ${css.member}`}
      title={member.name}
    >
      {shorten(member.name)}
    </Link>
  );
  return (
    <Table
      label={t('members.title')}
      rows={members}
      rowKey={({ id }) => id}
      rowData={(member) => ({ 'data-kind': glyphOf(member, standing) })}
      columns={[
        { head: tOverview('members.member'), cell: link },
        { head: tOverview('members.role'), cell: role },
        clients,
      ]}
    />
  );
}
