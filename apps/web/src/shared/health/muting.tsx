import type { Finding, MuteView } from '@vivarium/contract';
import { unmuteMutation } from '../api/health.ts';
import { useSubmit } from '../api/use-submit.ts';
import { formatShortStamp } from '../i18n/format.ts';
import { escapeInvisible } from '../path.ts';
import { useRightDisabledReason } from '../stores/disabled-reason.ts';
import { Button } from '../ui/controls/button.tsx';
import type { MenuItem } from '../ui/overlays/menu.tsx';
import { showDoneToast } from '../ui/overlays/toast.ts';
import { useEndMaintenance, useWindowText } from './maintenance.tsx';
import { useMuteTexts } from './mute-en.ts';

const UNITS_SHOWN = 3;

/** Returns the actions that mute and unmute a finding, and the failure of the last attempt to unmute one. */
export function useMuting(onMute: (finding: Finding) => void) {
  const t = useMuteTexts();
  const disabledReason = useRightDisabledReason('operate');
  const unmute = useSubmit(unmuteMutation);
  const maintenance = useEndMaintenance();
  const muting = (finding: Finding): MenuItem[] => {
    const window = finding.mute?.window;
    if (window !== undefined)
      return [
        { id: 'end', text: t('maintenance.end'), disabledReason, run: () => void maintenance.end(window) },
      ];
    const end = (): void =>
      void unmute.submit({ id: finding.id }, { onSuccess: () => showDoneToast(t('unmute.done')) });
    const muteItem = { id: 'mute', text: t('mute'), disabledReason, run: () => onMute(finding) };
    const unmuteItem = { id: 'unmute', text: t('unmute'), disabledReason, run: end };
    if (finding.mute !== null) return [unmuteItem];
    return finding.partialMutes === undefined ? [muteItem] : [muteItem, unmuteItem];
  };
  return { muting, fault: unmute.fault ?? maintenance.fault };
}

export function MuteButtons({ items }: { readonly items: readonly MenuItem[] }) {
  return items.map(({ id, text, disabledReason = null, run }, index) => (
    // The first button keeps its key, and so the focus, when it turns from Mute into Unmute.
    <Button key={index === 0 ? 'first' : id} variant="quiet" disabledReason={disabledReason} onClick={run}>
      {text}
    </Button>
  ));
}

/** Says who muted a finding or some of its units, until when and why. */
export function MutedBy({ finding }: { readonly finding: Finding }) {
  const t = useMuteTexts();
  const windowText = useWindowText();
  const by = ({ who, untilMs, reason }: MuteView): string =>
    t('mute.by', { who, time: formatShortStamp(untilMs), reason: escapeInvisible(reason) });
  if (finding.mute !== null)
    return finding.mute.window === undefined ? by(finding.mute) : windowText(finding.mute);
  return finding.partialMutes?.map(({ mute, units, count }) => {
    const names = escapeInvisible(units.slice(0, UNITS_SHOWN).join(', '));
    return (
      <p key={names} className="soft">
        {t(count > UNITS_SHOWN ? 'mute.many' : 'mute.some', { names, n: count - UNITS_SHOWN, by: by(mute) })}
      </p>
    );
  });
}
