import type { EnsembleView, MemberView } from '@vivarium/contract';
import { isAnswering, isMute } from '@vivarium/timeline';
import { useFourLetterTexts } from '../../shared/four-letter/en.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { spanText } from '../../shared/i18n/span-text.ts';
import { useServerNowMs } from '../../shared/stores/clock.ts';
import { SegmentedControl } from '../../shared/ui/button.tsx';
import { type MemberPanelName, PANELS } from '../../shared/url/page-search.ts';
import { useEnsembleTexts } from './en.ts';
import css from './ensemble.module.css';
import { isVivariums, MemberActions } from './member-actions.tsx';

interface MemberDetailsProps {
  readonly ensemble: EnsembleView;
  readonly member: MemberView;
  readonly panel: MemberPanelName | null;
  readonly onPanel: (panel: MemberPanelName) => void;
}

export const formatMs = (ms: number): string => `${ms < 10 ? ms.toFixed(1) : Math.round(ms)} ms`;

/** The opened row of a member: its address and further figures, its panels and its actions. */
export function MemberDetails({ ensemble, member, panel, onPanel }: MemberDetailsProps) {
  const t = useTranslate();
  const tEnsemble = useEnsembleTexts();
  const tWord = useFourLetterTexts();
  const { address, uptimeMs, answerMs, nodeCount, connections, isPolled } = member;
  // Apache counts the uptime from the last election, and Vivarium's server from its start.
  const uptime = isVivariums(member) ? 'uptime.process' : 'uptime';
  const facts = [
    uptimeMs === null ? [] : tEnsemble(uptime, { span: spanText(uptimeMs, tEnsemble) }),
    answerMs === null ? [] : tEnsemble('answer', { took: formatMs(answerMs) }),
    nodeCount === null ? [] : t('member.znodes', { n: nodeCount }),
    connections === null ? [] : t('member.connections', { n: connections }),
  ].flat();
  return (
    <div className={css.details} data-testid="member-details">
      {isPolled === false ? null : (
        <div className="row">
          <SegmentedControl
            label={tWord('panels')}
            value={panel}
            onChoose={onPanel}
            options={PANELS.map((value) => ({ value, text: tWord(`panel.${value}`) }))}
          />
          <span className="mono">{address}</span>
          <span className="soft">
            <Age member={member} />
            {!isAnswering(member) ? null : facts.map((fact) => ` · ${fact}`).join('')}
          </span>
        </div>
      )}
      <MemberActions ensemble={ensemble} member={member} />
    </div>
  );
}

/** A member answers the reads of our session more often than it is polled. Its silence dates from the last of them. */
function silentSinceMs({ changes = [] }: MemberView): number {
  const index = changes.findLastIndex(({ state }) => !isMute(state));
  return index < 0 || changes[index]?.state === 'unknown' ? 0 : (changes[index + 1]?.sinceMs ?? 0);
}

export function Age({ member }: { readonly member: MemberView }) {
  const t = useTranslate();
  const nowMs = useServerNowMs();
  if (member.thread === 'paused' && member.pausedUntilMs !== null) {
    const s = Math.max(0, Math.ceil((member.pausedUntilMs - nowMs) / 1_000));
    return <span>{t('member.pausedFor', { s })}</span>;
  }
  if (member.polledAtMs === null) return <span>{t('member.never')}</span>;
  const ageS = Math.floor((nowMs - Math.max(member.polledAtMs, silentSinceMs(member))) / 1_000);
  return <span>{ageS < 2 ? t('member.ageNow') : t('member.age', { s: ageS })}</span>;
}
