import { isWindowOf, type MaintenanceWindow, type MemberView } from '@vivarium/contract';
import { endMaintenanceMutation } from '../api/health.ts';
import { useSubmit } from '../api/use-submit.ts';
import { formatShortStamp } from '../i18n/format.ts';
import { escapeInvisible } from '../path.ts';
import { useRightDisabledReason } from '../stores/disabled-reason.ts';
import { useShortenNames } from '../stores/member-names.ts';
import { useStream } from '../stores/stream-store.ts';
import { Button } from '../ui/controls/button.tsx';
import { FaultNote } from '../ui/notes/fault-note.tsx';
import { StatusIcon } from '../ui/notes/status.tsx';
import { showDoneToast } from '../ui/overlays/toast.ts';
import css from './maintenance.module.css';
import { useMuteTexts } from './mute-en.ts';

const NONE: readonly MaintenanceWindow[] = [];

export function useActiveWindows(): readonly MaintenanceWindow[] {
  return useStream(({ health }) => health?.maintenance ?? NONE);
}

/** Returns a function that says until when a window lasts, who started it and why. */
export function useWindowText(): (window: Pick<MaintenanceWindow, 'who' | 'untilMs' | 'reason'>) => string {
  const t = useMuteTexts();
  return ({ who, untilMs, reason }) =>
    t('maintenance.by', { who, time: formatShortStamp(untilMs), reason: escapeInvisible(reason) });
}

/** Stands beside the mode of a member that is in a window. */
export function MaintenanceMark({ member }: { readonly member: MemberView }) {
  const t = useMuteTexts();
  const windowText = useWindowText();
  const window = useActiveWindows().find((each) => isWindowOf(each, member));
  return window === undefined ? null : (
    <span className="label" title={windowText(window)}>
      {t('maintenance')}
    </span>
  );
}

/** Returns the action that ends a window, and the failure of the last attempt. */
export function useEndMaintenance() {
  const t = useMuteTexts();
  const { submit, fault } = useSubmit(endMaintenanceMutation, { isConcurrent: true });
  const end = (id: string) => submit(id, { onSuccess: () => showDoneToast(t('maintenance.ended')) });
  return { end, fault };
}

/** Lists the active windows, including those of members that have left the ensemble. */
export function ActiveWindows() {
  const t = useMuteTexts();
  const windows = useActiveWindows();
  const windowText = useWindowText();
  const shorten = useShortenNames();
  const disabledReason = useRightDisabledReason('operate');
  const { end, fault } = useEndMaintenance();
  if (windows.length === 0) return null;
  return (
    <div className={css.windows} data-testid="maintenance">
      <ul>
        {windows.map((window) => (
          <li key={window.id}>
            <StatusIcon level="advice" />
            <p>
              <b>{window.member === null ? t('maintenance.ensemble') : shorten(window.member)}</b> ·{' '}
              {windowText(window)}
            </p>
            <Button disabledReason={disabledReason} onClick={() => void end(window.id)}>
              {t('maintenance.end')}
            </Button>
          </li>
        ))}
      </ul>
      <FaultNote fault={fault} />
    </div>
  );
}
