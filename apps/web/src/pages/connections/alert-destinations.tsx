import type { AlertsView, DeliveryReason } from '@vivarium/contract';
import { deliveryCauseText } from '../../shared/alerts/delivery-cause.ts';
import { useAlertTexts } from '../../shared/alerts/en.ts';
import { testAlertMutation } from '../../shared/api/alerts.ts';
import { useSubmit } from '../../shared/api/use-submit.ts';
import { Copyable } from '../../shared/health/finding-parts.tsx';
import { useFaultText } from '../../shared/i18n/language.ts';
import { useRightDisabledReason } from '../../shared/stores/disabled-reason.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { StatusIcon } from '../../shared/ui/notes/status.tsx';
import { Table } from '../../shared/ui/table/table.tsx';

const EXAMPLE = 'alerts:\n  to:\n    - webhook: https://example.com/hook';

/** Lists the destinations of alert notifications, with a button to test each. */
export function Destinations({ destinations, file }: Pick<AlertsView, 'destinations' | 'file'>) {
  const t = useAlertTexts();
  return (
    <Pane title={t('destinations')}>
      <Table
        label={t('destinations')}
        rows={destinations.map((destination, to) => ({ destination, to }))}
        isStacked
        manual="alerts"
        empty={
          <div className="field">
            <p>{t('noDestinations')}</p>
            <Copyable text={EXAMPLE} />
            <p>{t(file === undefined ? 'noDestinations.restart' : 'noDestinations.file')}</p>
            <Copyable text={file ?? '--alerts alerts.yaml'} />
          </div>
        }
        columns={[
          { head: t('column.kind'), cell: ({ destination }) => t(`kind.${destination.kind}`) },
          { head: t('column.host'), cell: ({ destination }) => destination.host, variant: 'mono' },
          { head: t('column.delivery'), cell: (row) => <Test {...row} />, fit: 'wrap' },
        ]}
      />
      {file === undefined || destinations.length === 0 ? null : <p className="note">{t('file', { file })}</p>}
    </Pane>
  );
}

interface DestinationProps {
  readonly to: number;
  readonly destination: AlertsView['destinations'][number];
}

function Test({ to, destination: { reason } }: DestinationProps) {
  const t = useAlertTexts();
  const faultText = useFaultText();
  const disabledReason = useRightDisabledReason('operate');
  const test = useSubmit(testAlertMutation);
  const sent = test.data?.reason === null ? t('testSent') : null;
  const result = test.fault === null ? sent : faultText(test.fault).meaning;
  const faultOf = (cause: DeliveryReason): string =>
    cause.code === 'badAddress' ? t('disabled', cause) : t('fault', { cause: deliveryCauseText(cause, t) });
  return (
    <div className="row">
      <Button disabledReason={disabledReason} disabled={test.isPending} onClick={() => void test.submit(to)}>
        {t(test.isPending ? 'testing' : 'test')}
      </Button>
      {reason === null && result === null ? null : (
        <StatusIcon level={reason === null && test.fault === null ? 'ok' : 'now'} />
      )}
      <span role="status" data-failed={reason !== null}>
        {reason === null ? result : faultOf(reason)}
      </span>
    </div>
  );
}
