import { useTranslate } from '../i18n/language.ts';
import { useStream } from '../stores/stream-store.ts';
import { type ClientNotice, clientNotice } from './client-verdict.ts';

/** Returns the notice about the clients of the latest outage, for as long as they are being observed. */
export function useClientNotice(): ClientNotice | null {
  const t = useTranslate();
  const recovery = useStream(({ ensemble, link }) =>
    link.state === 'live' ? ensemble?.standing.clientRecoveries?.at(-1) : undefined,
  );
  return recovery === undefined || recovery.isFinal ? null : clientNotice(recovery, t);
}
