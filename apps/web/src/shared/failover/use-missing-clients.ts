import { useTranslate } from '../i18n/language.ts';
import { useStream } from '../stores/stream-store.ts';
import { clientVerdictText } from './client-verdict.ts';

/** Returns a sentence while clients are missing after an outage; null once they are back or the observation has ended. */
export function useMissingClientsSentence(): string | null {
  const t = useTranslate();
  return useStream(({ ensemble, link }) => {
    const recovery = ensemble?.standing.clientRecoveries?.at(-1);
    if (link.state !== 'live' || recovery?.verdict !== 'missing' || recovery.isFinal) return null;
    return t('failover.heading', { what: clientVerdictText(recovery, t) });
  });
}
