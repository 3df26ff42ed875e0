import { Link } from '@tanstack/react-router';
import { diagramNames } from '@vivarium/base';
import type { EnsembleView, MemberView } from '@vivarium/contract';
import { MaintenanceMark } from '../../shared/health/maintenance.tsx';
import { currentEnsemble } from '../../shared/http/address.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { glyphOf, roleOf, roleWord } from '../../shared/member/appearance.ts';
import { useLagText } from '../../shared/member/use-lag-text.ts';
import { Glyph } from '../../shared/ui/notes/glyph.tsx';
import css from './member-strip.module.css';

/** Shows the members side by side on phones. Each member links to the actions available for it. */
export function MemberStrip({ ensemble }: { readonly ensemble: EnsembleView }) {
  const t = useTranslate();
  const lagText = useLagText();
  const { members, standing } = ensemble;
  const names = diagramNames(members.map(({ name }) => name));
  const longest = Math.max(...names.map(({ length }) => length));
  const wordOf = (member: MemberView): string => {
    const role = roleOf(member, standing);
    const isLearner = role !== undefined && role !== 'leader' && !member.isShared;
    return isLearner && member.lagTxns !== null
      ? (lagText(member) ?? t('member.inStep'))
      : roleWord(member, standing, t);
  };
  return (
    <ul
      className={css.strip}
      style={{ gridTemplateColumns: `repeat(auto-fit, minmax(max(60px, ${longest + 1}ch), 1fr))` }}
    >
      {members.map((member, index) => {
        const kind = glyphOf(member, standing);
        return (
          <li key={member.id} data-kind={kind}>
            <Link
              to="/c/$conn/ensemble"
              params={{ conn: currentEnsemble }}
              search={{ member: String(member.id) }}
            >
              <Glyph kind={kind} size={14} />
              <span>{names[index]}</span>
              <span className="label">{wordOf(member)}</span>
              <MaintenanceMark member={member} />
            </Link>
          </li>
        );
      })}
    </ul>
  );
}
