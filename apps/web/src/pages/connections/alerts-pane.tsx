import { useQuery } from '@tanstack/react-query';
import { alertsQuery } from '../../shared/api/alerts.ts';
import { ErrorNote } from '../../shared/ui/notes/fault-note.tsx';
import { Destinations } from './alert-destinations.tsx';
import { Messages } from './alert-messages.tsx';
import { Suppressions } from './alert-suppressions.tsx';

/** Shows where alerts go, what holds them back, and the latest messages. */
export function AlertsPane() {
  const { data, error } = useQuery({ ...alertsQuery, refetchOnMount: 'always' });
  return (
    <>
      <ErrorNote error={error} />
      {data === undefined ? null : <Destinations {...data} />}
      {data === undefined ? null : <Suppressions suppressions={data.suppressions} />}
      {data?.messages.length ? <Messages messages={data.messages} destinations={data.destinations} /> : null}
    </>
  );
}
