import type { EnsembleCard } from '@vivarium/contract';
import { Glyph, type GlyphKind } from '../../shared/ui/notes/glyph.tsx';
import type { ListTranslate } from './en.ts';
import css from './ensembles.module.css';

type Member = EnsembleCard['members'][number];

/** Shows each member by the icon of its role. */
export function MemberMarks({ card, lt }: { readonly card: EnsembleCard; readonly lt: ListTranslate }) {
  const isUnknown = card.state === 'unknown';
  const text = card.members.map((member) => nameOf(member, isUnknown, lt)).join(', ');
  return (
    <span className={css.marks} role="img" aria-label={text} title={text}>
      {card.members.map((member) => (
        <Glyph key={member.name} kind={isUnknown ? 'unknown' : kindOf(member)} size={14} />
      ))}
    </span>
  );
}

function kindOf({ mode, isDown, isBehind }: Member): GlyphKind {
  if (isDown === true) return 'down';
  return isBehind ? 'behind' : (mode ?? 'unknown');
}

function nameOf(
  { name, mode, isDown, isBehind, isUnobserved }: Member,
  isUnknown: boolean,
  t: ListTranslate,
): string {
  if (isUnobserved) return t('is.unobserved', { name });
  if (isDown === true && !isUnknown) return t('is.silent', { name });
  if (isUnknown || mode === null) return t('is.unknown', { name });
  return t(isBehind ? 'is.behind' : 'is.mode', { name, mode });
}
