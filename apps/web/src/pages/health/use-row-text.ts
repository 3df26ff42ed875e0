import { useLocalText } from '../../shared/health/finding-parts.tsx';
import { useTranslate } from '../../shared/i18n/language.ts';
import { useShortenNames } from '../../shared/stores/member-names.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import { type FindingGroup, isAboutAll, memberOf, withSubject } from './alike-advice.ts';
import { useHealthTexts } from './en.ts';

/** Returns the one sentence of a row: about each member, or about the first with the names of the others. */
export function useRowText(): (row: FindingGroup) => string {
  const t = useTranslate();
  const tHealth = useHealthTexts();
  const local = useLocalText();
  const shorten = useShortenNames();
  const members = useStream(({ ensemble }) => ensemble?.members.length ?? 0);
  return (row) => {
    const [first, ...others] = row;
    const text = local(first.text);
    if (isAboutAll(row, members)) return withSubject(text, memberOf(first), tHealth('advice.eachMember'));
    const names = others.map(memberOf).join(t('between.items'));
    return shorten(
      others.length === 0 ? text : `${text}${t('between.clauses')}${tHealth('advice.also', { names })}`,
    );
  };
}
