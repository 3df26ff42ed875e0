import { useTranslate } from '../shared/i18n/language.ts';
import { verdictSentence } from '../shared/member/verdict.tsx';
import { useStore } from '../shared/store.ts';
import { live } from '../shared/stores/live.ts';
import { useShorten } from '../shared/stores/member-names.ts';
import { Glyph } from '../shared/ui/glyph.tsx';
import css from './top-bar.module.css';

/** Names the leader in the top bar, for the Tree page, which has no heading. */
export function LeaderNote() {
  const t = useTranslate();
  const shorten = useShorten();
  const verdict = useStore(live, (now) => now.ensemble?.standing.verdict);
  if (verdict === undefined) return null;
  const sentence = verdictSentence(verdict, t);
  return (
    <span className={css.leader} title={sentence} data-testid="leader-note">
      {verdict.kind === 'led' ? (
        <>
          <Glyph kind="leader" size={14} />
          <span>
            <b>{shorten(verdict.leaderName)}</b>{' '}
            {verdict.unobserved === undefined
              ? t('verdict.short', { n: verdict.inStep, voters: verdict.voters })
              : t('verdict.short.partly', { n: verdict.unobserved })}
          </span>
        </>
      ) : (
        <span>{sentence}</span>
      )}
    </span>
  );
}
