import type { BlindSpot } from '@vivarium/contract';
import { Copy, TriangleAlert } from 'lucide-react';
import { useExplain, useTranslate } from '../i18n/language.ts';
import { useMemberName } from '../stores/member-names.ts';
import { Button } from '../ui/button.tsx';
import { copyText } from '../ui/copy.ts';
import { say } from '../ui/toast.ts';
import css from './blind-list.module.css';
import { useWordTexts } from './en.ts';
import { joinBlind } from './join-blind.ts';

/** Lists the four-letter commands that members did not answer, and the configuration line that would allow them. */
export function BlindList({ blind }: { readonly blind: readonly BlindSpot[] }) {
  const wt = useWordTexts();
  const explain = useExplain();
  const nameOf = useMemberName();
  if (blind.length === 0) return null;
  const sentenceOf = (code: string, facts: { member: string; word: string; cause: string }): string => {
    // These two limit an answer that the member gave.
    if (code === 'watchesIncomplete' || code === 'membersUnknown') return facts.cause;
    return wt(code === 'memberNotPolled' ? 'unasked' : 'silent', facts);
  };
  return (
    <ul className={css.blind} aria-label={wt('blind')} data-testid="blind">
      {joinBlind(blind).map(({ words, cause, reason, line, ids }) => {
        const member = ids.map(nameOf).join(', ');
        const word = words.join(', ');
        return (
          <li key={`${word} ${line} ${cause}`}>
            <TriangleAlert size={15} strokeWidth={1.75} aria-hidden="true" />
            {line === null ? (
              <span>{sentenceOf(reason.code, { member, word, cause: explain({ cause, reason }) })}</span>
            ) : (
              <>
                <span>{wt(line.startsWith('<') ? 'refusedByKeeper' : 'refused', { member, word })}</span>
                <CopyLine line={line} />
              </>
            )}
          </li>
        );
      })}
    </ul>
  );
}

function CopyLine({ line }: { readonly line: string }) {
  const t = useTranslate();
  const wt = useWordTexts();
  const copy = async () => say((await copyText(line)) ? wt('copied') : t('path.copyFailed'));
  return (
    <span className={css.line}>
      <code className="mono">{line}</code>
      <Button look="quiet" aria-label={wt('copyLine')} title={wt('copyLine')} onClick={() => void copy()}>
        <Copy size={13} strokeWidth={1.75} aria-hidden="true" />
      </Button>
    </span>
  );
}
