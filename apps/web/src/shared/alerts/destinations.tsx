import { useQueryClient } from '@tanstack/react-query';
import type { AlertsView } from '@vivarium/contract';
import { useState } from 'react';
import { useFaultText } from '../i18n/language.ts';
import { Button } from '../ui/button.tsx';
import { faultOf } from '../wire/fault.ts';
import { alertsApi } from './alerts-api.ts';
import css from './alerts-pane.module.css';
import { deliveryCauseText } from './delivery-cause.ts';
import { useAlertTexts } from './en.ts';

/** Lists the destinations of alert notifications, with a button to test each. */
export function Destinations({ destinations }: Pick<AlertsView, 'destinations'>) {
  const at = useAlertTexts();
  return (
    <section aria-label={at('destinations')} className={css.section}>
      <h3 className="label">{at('destinations')}</h3>
      {destinations.length === 0 ? (
        <p className={css.note}>
          {at('noDestinations')} <code className="mono">vivarium up --alerts FILE</code>
        </p>
      ) : (
        <ul className={css.destinations}>
          {destinations.map((destination, to) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: the index is the name of a destination.
            <Destination key={to} to={to} destination={destination} />
          ))}
        </ul>
      )}
    </section>
  );
}

interface DestinationProps {
  readonly to: number;
  readonly destination: AlertsView['destinations'][number];
}

function Destination({ to, destination: { kind, host, fault, reason } }: DestinationProps) {
  const at = useAlertTexts();
  const faultText = useFaultText();
  const queries = useQueryClient();
  const [isSending, setSending] = useState(false);
  const [result, setResult] = useState<string | null>(null);
  const test = async () => {
    setSending(true);
    setResult(null);
    try {
      const { cause } = await alertsApi.test(to);
      setResult(cause === null ? at('testSent') : null);
    } catch (error) {
      setResult(faultText(faultOf(error)).meaning);
    } finally {
      setSending(false);
      void queries.invalidateQueries({ queryKey: ['alerts'] });
    }
  };
  return (
    <li>
      <span>
        {at(`kind.${kind}`)} <span className="mono">{host}</span>
      </span>
      <Button disabled={isSending} onClick={() => void test()}>
        {at(isSending ? 'testing' : 'test')}
      </Button>
      <span role="status" className={css.result} data-failed={fault !== null}>
        {fault === null ? result : at('fault', { cause: deliveryCauseText(fault, reason, at) })}
      </span>
    </li>
  );
}
