import type { BlindSpot } from '@vivarium/contract';
import { TriangleAlert } from 'lucide-react';
import { useExplain } from '../i18n/language.ts';
import { useMemberName, useShorten } from '../stores/member-names.ts';
import { SightLink } from '../ui/sight-link.tsx';
import css from './blind-list.module.css';
import { useWordTexts } from './en.ts';
import { joinBlind } from './join-blind.ts';

/** Lists the four-letter commands that members did not answer. */
export function BlindList({ blind }: { readonly blind: readonly BlindSpot[] }) {
  const wt = useWordTexts();
  const explain = useExplain();
  const shorten = useShorten();
  const nameOf = useMemberName();
  if (blind.length === 0) return null;
  const sentenceOf = (code: string, facts: { member: string; word: string; cause: string }): string => {
    // These two limit an answer that the member gave.
    if (code === 'watchesIncomplete' || code === 'membersUnknown') return facts.cause;
    return wt(code === 'memberNotPolled' ? 'unasked' : 'silent', facts);
  };
  return (
    <ul className={css.blind} aria-label={wt('blind')} data-testid="blind">
      {joinBlind(blind).map(({ words, cause, reason, isBlocked, ids }) => {
        const member = ids.map(nameOf).join(', ');
        const word = words.join(', ');
        return (
          <li key={`${word} ${member} ${cause}`}>
            <TriangleAlert size={15} />
            {isBlocked ? (
              <span>
                {wt('refused', { member, word })} <SightLink />
              </span>
            ) : (
              <span>
                {sentenceOf(reason.code, { member, word, cause: shorten(explain({ cause, reason })) })}
              </span>
            )}
          </li>
        );
      })}
    </ul>
  );
}
