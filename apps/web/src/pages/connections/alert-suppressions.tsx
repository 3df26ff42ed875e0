import type { AlertSuppression } from '@vivarium/contract';
import { delayText, ruleTitle } from '../../shared/alerts/alert-sentence.ts';
import { useAlertTexts } from '../../shared/alerts/en.ts';
import { unforgetMutation } from '../../shared/api/application-page.ts';
import { unmuteMutation } from '../../shared/api/health.ts';
import { useSubmit } from '../../shared/api/use-submit.ts';
import { useEndMaintenance, useWindowText } from '../../shared/health/maintenance.tsx';
import { useMuteTexts } from '../../shared/health/mute-en.ts';
import { formatShortStamp } from '../../shared/i18n/format.ts';
import { escapeInvisible } from '../../shared/path.ts';
import { useRightDisabledReason } from '../../shared/stores/disabled-reason.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { FaultNote } from '../../shared/ui/notes/fault-note.tsx';
import { showDoneToast } from '../../shared/ui/overlays/toast.ts';
import { Table } from '../../shared/ui/table/table.tsx';

const UNITS_SHOWN = 3;

/** Lists everything that can hold an alert back, with a button to end what users have muted or forgotten. */
export function Suppressions({ suppressions }: { readonly suppressions: readonly AlertSuppression[] }) {
  const t = useAlertTexts();
  const tMute = useMuteTexts();
  const disabledReason = useRightDisabledReason('operate');
  const unmute = useSubmit(unmuteMutation, { isConcurrent: true });
  const unforget = useSubmit(unforgetMutation, { isConcurrent: true });
  const maintenance = useEndMaintenance();
  const button = (text: string, run: () => Promise<boolean>) => (
    <Button disabledReason={disabledReason} onClick={() => void run()}>
      {text}
    </Button>
  );
  const action = (row: AlertSuppression) => {
    if (row.kind === 'maintenance')
      return button(tMute('maintenance.end'), () => maintenance.end(row.window.id));
    if (row.kind === 'mute')
      return button(tMute('unmute'), () =>
        unmute.submit(
          { id: row.id, atMs: row.mute.atMs },
          { onSuccess: () => showDoneToast(tMute('unmute.done')) },
        ),
      );
    if (row.kind !== 'forgotten') return null;
    return button(t('unforget'), () =>
      unforget.submit(row.id, { onSuccess: () => showDoneToast(t('unforget.done')) }),
    );
  };
  const fault = unmute.fault ?? unforget.fault ?? maintenance.fault;
  return (
    <Pane title={t('suppressions')}>
      {fault === null ? null : <FaultNote fault={fault} />}
      <Table
        label={t('suppressions')}
        rows={suppressions}
        rowKey={keyOf}
        isStacked
        isUrgent
        empty={t('suppressions.none')}
        columns={[
          { head: t('column.alert'), cell: (row) => <Subject row={row} />, fit: 'wrap' },
          { head: t('column.reason'), cell: (row) => <Reason row={row} />, fit: 'wrap' },
          suppressions.some((row) => 'id' in row || 'window' in row) && {
            head: t('column.action'),
            isHeadUnseen: true,
            cell: action,
          },
        ]}
      />
      <p className="note">{t('suppressions.note')}</p>
    </Pane>
  );
}

function keyOf(row: AlertSuppression): string {
  if (row.kind === 'mute') return `mute ${row.id} ${row.mute.atMs}`;
  if (row.kind === 'maintenance') return `maintenance ${row.window.id}`;
  if (row.kind === 'forgotten') return `forgotten ${row.id}`;
  return row.kind === 'backgroundOff' ? row.kind : `${row.kind} ${row.rule}`;
}

function Subject({ row }: { readonly row: AlertSuppression }) {
  const t = useAlertTexts();
  const tMute = useMuteTexts();
  if (row.kind === 'backgroundOff') return t('suppressed.tree');
  if (row.kind === 'maintenance')
    return (
      <div>
        <p>{row.window.member ?? tMute('maintenance.ensemble')}</p>
        <p className="soft">{tMute('maintenance.rules')}</p>
      </div>
    );
  const name = row.kind === 'forgotten' ? row.id : row.rule;
  const about = row.kind === 'mute' && row.about !== null ? ` · ${row.about}` : '';
  return (
    <div>
      <p className="mono">{escapeInvisible(name + about)}</p>
      <p className="soft">{row.kind === 'forgotten' ? t('suppressed.application') : ruleTitle(row, t)}</p>
    </div>
  );
}

function Reason({ row }: { readonly row: AlertSuppression }) {
  const t = useAlertTexts();
  const tMute = useMuteTexts();
  const windowText = useWindowText();
  if (row.kind === 'maintenance') return windowText(row.window);
  if (row.kind === 'delay')
    return t('suppressed.delay', { time: delayText(row.forMs, t), usual: delayText(row.defaultMs, t) });
  if (row.kind === 'limit') return t('suppressed.limit', { limit: row.limit, usual: row.defaultLimit });
  if (row.kind !== 'mute') return t(`suppressed.${row.kind}`);
  const { who, untilMs, reason } = row.mute;
  const shown = row.units.names.slice(0, UNITS_SHOWN);
  const n = row.units.count - shown.length;
  const units =
    shown.length === 0
      ? t('suppressed.unitCount', { n })
      : t(n === 0 ? 'suppressed.units' : 'suppressed.moreUnits', {
          names: escapeInvisible(shown.join(', ')),
          n,
        });
  return (
    <div>
      <p>{tMute('mute.by', { who, time: formatShortStamp(untilMs), reason: escapeInvisible(reason) })}</p>
      {row.units.count === 0 ? null : <p className="soft">{units}</p>}
    </div>
  );
}
