import type { AlertDelivery, AlertsView } from '@vivarium/contract';
import { alertSentence } from '../../shared/alerts/alert-sentence.ts';
import { deliveryCauseText } from '../../shared/alerts/delivery-cause.ts';
import { useAlertTexts } from '../../shared/alerts/en.ts';
import { formatTimestamp } from '../../shared/i18n/format.ts';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { StatusIcon } from '../../shared/ui/notes/status.tsx';
import { Table } from '../../shared/ui/table/table.tsx';

const SHOWN = 10;

/** Lists recent alert notifications and whether they were delivered. */
export function Messages({ messages, destinations }: Pick<AlertsView, 'messages' | 'destinations'>) {
  const t = useAlertTexts();
  const shown = messages.slice(0, SHOWN);
  const deliveryText = ({ to, state, reason }: AlertDelivery): string => {
    const destination = destinations[to];
    const kind = destination === undefined ? `${to + 1}` : t(`kind.${destination.kind}`);
    const what = state === 'waiting' && reason !== null ? 'retrying' : state;
    return t(`delivery.${what}`, { kind, cause: reason === null ? '' : deliveryCauseText(reason, t) });
  };
  return (
    <Pane title={t('messages')}>
      <Table
        label={t('messages')}
        rows={shown}
        rowKey={({ id }) => id}
        isStacked
        columns={[
          { head: t('column.time'), cell: ({ atMs }) => formatTimestamp(atMs), variant: 'mono' },
          { head: t('column.alert'), cell: ({ alert }) => alertSentence(alert, t), fit: 'wrap' },
          shown.some(({ deliveries }) => deliveries.length > 0) && {
            head: t('column.delivery'),
            fit: 'wrap',
            cell: ({ deliveries }) =>
              deliveries.map((delivery) => (
                <p key={delivery.to} className="row soft" data-state={delivery.state}>
                  {delivery.state === 'failed' ? <StatusIcon level="now" /> : null}
                  {deliveryText(delivery)}
                </p>
              )),
          },
        ]}
      />
    </Pane>
  );
}
