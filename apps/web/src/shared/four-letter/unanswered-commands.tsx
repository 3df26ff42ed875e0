import { blindText, joinBlind } from '@vivarium/base';
import type { BlindSpot } from '@vivarium/contract';
import { useExplainReason } from '../i18n/language.ts';
import { useMemberName, useShortenNames } from '../stores/member-names.ts';
import { VisibilityLink } from '../ui/links/visibility-link.tsx';
import { StatusIcon } from '../ui/notes/status.tsx';
import { useFourLetterTexts } from './en.ts';
import css from './unanswered-commands.module.css';
import { isBlocked, useIsWithheld } from './use-blocked-commands.ts';

interface UnansweredCommandsProps {
  readonly blind: readonly BlindSpot[];
  /** Leaves out the link, and the commands that all members block. The page then has a `BlockedLink`. */
  readonly isBrief?: boolean;
}

/** Lists the four-letter commands that members did not answer. Only failures are warnings; a whitelist is a choice. */
export function UnansweredCommands({ blind, isBrief = false }: UnansweredCommandsProps) {
  const t = useFourLetterTexts();
  const explain = useExplainReason();
  const shorten = useShortenNames();
  const nameOf = useMemberName();
  const isWithheld = useIsWithheld();
  const shown = isBrief ? blind.filter(({ word }) => !isWithheld(blind, word)) : blind;
  if (shown.length === 0) return null;
  const joined = joinBlind(shown);
  const linked = isBrief ? undefined : joined.findLast((each) => each.isBlocked);
  return (
    <ul className={css.blind} aria-label={t('blind')} data-testid="blind">
      {joined.map((each) => {
        const { reason } = each;
        const cause = shorten(explain(reason));
        const member = each.ids.map(nameOf).join(', ');
        const word = each.words.join(', ');
        const key = `${word} ${member} ${cause}`;
        const sentence = blindText(each, { member, word, cause }, t);
        if (each.isBlocked)
          return (
            <li key={key} className="soft">
              {sentence} {each === linked ? <VisibilityLink /> : null}
            </li>
          );
        return reason.code === 'watchesIncomplete' ? (
          <li key={key} className="soft">
            {sentence}
          </li>
        ) : (
          <li key={key} className={css.warning}>
            <StatusIcon level="soon" />
            <span>{sentence}</span>
          </li>
        );
      })}
    </ul>
  );
}

/** The one link of a page to what cannot be seen; nothing if no command is blocked. */
export function BlockedLink({ blind }: Pick<UnansweredCommandsProps, 'blind'>) {
  return blind.some(isBlocked) ? <VisibilityLink /> : null;
}
