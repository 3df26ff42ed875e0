import type { AlertDelivery, AlertsView } from '@vivarium/contract';
import { alertSentence } from '../../shared/alerts/alert-sentence.ts';
import { deliveryCauseText } from '../../shared/alerts/delivery-cause.ts';
import { useAlertTexts } from '../../shared/alerts/en.ts';
import { formatTimestamp } from '../../shared/i18n/format.ts';
import { Table } from '../../shared/ui/table/table.tsx';
import css from './alerts.module.css';

const SHOWN = 10;

/** Lists recent alert notifications and whether they were delivered. */
export function Messages({ messages, destinations }: Pick<AlertsView, 'messages' | 'destinations'>) {
  const t = useAlertTexts();
  const deliveryText = ({ to, state, cause, reason }: AlertDelivery): string => {
    const destination = destinations[to];
    const kind = destination === undefined ? `${to + 1}` : t(`kind.${destination.kind}`);
    const what = state === 'waiting' && cause !== null ? 'retrying' : state;
    return t(`delivery.${what}`, { kind, cause: deliveryCauseText(cause ?? '', reason, t) });
  };
  return (
    <section aria-label={t('messages')} className={css.section}>
      <h3 className="label">{t('messages')}</h3>
      <Table
        label={t('messages')}
        rows={messages.slice(0, SHOWN)}
        rowKey={({ id }) => id}
        empty={t('noMessages')}
        isFlush
        isStacked
        columns={[
          { head: t('column.time'), cell: ({ atMs }) => formatTimestamp(atMs), variant: 'mono' },
          { head: t('column.alert'), cell: ({ alert }) => alertSentence(alert, t), fit: 'wrap' },
          {
            head: t('column.delivery'),
            fit: 'wrap',
            cell: ({ deliveries }) =>
              deliveries.map((delivery) => (
                <p key={delivery.to} className={css.delivery} data-state={delivery.state}>
                  {deliveryText(delivery)}
                </p>
              )),
          },
        ]}
      />
    </section>
  );
}
