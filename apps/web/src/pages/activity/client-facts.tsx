import { Link } from '@tanstack/react-router';
import type { ActivityClient } from '@vivarium/contract';
import { clientName, sessionIdOf } from '../../shared/activity/entry-line.ts';
import { useFeedLineTexts } from '../../shared/activity/feed/feed-line.ts';
import { currentEnsemble } from '../../shared/http/address.ts';
import { sourceHas } from '../../shared/source.ts';
import { Fact } from '../../shared/ui/layout/facts.tsx';

/** The address and the session id of a client. With `isLast`, it is the last of several. */
export function ClientFacts({
  client,
  isLast = false,
}: {
  readonly client: ActivityClient;
  readonly isLast?: boolean;
}) {
  const texts = useFeedLineTexts();
  const t = texts.feed;
  const id = sessionIdOf(client.session);
  if (!sourceHas('sessions'))
    return (
      id && (
        <Fact name={t('session')}>
          <span className="mono">{id}</span>
        </Fact>
      )
    );
  return (
    <>
      <Fact name={t(isLast ? 'client.last' : 'client')}>
        {client.role !== null || client.own ? `${clientName(client, texts)} · ` : null}
        <span className={client.address === null ? 'soft' : 'mono'}>{client.address ?? t('noAddress')}</span>
      </Fact>
      {id === null ? null : (
        <Fact name={t('session')}>
          <Link
            to="/c/$conn/sessions"
            params={{ conn: currentEnsemble }}
            search={{ id: client.alias }}
            className="mono"
          >
            {id}
          </Link>
        </Fact>
      )}
    </>
  );
}
