import type { DataSourceView } from '@vivarium/contract';
import type { ReasonCode } from '@vivarium/timeline';
import type { Explain } from '../i18n/language.ts';
import type { useConnectionTexts } from './en.ts';

type ConnectionTranslate = ReturnType<typeof useConnectionTexts>;

/** Reason codes for which this page overrides the default explanation. */
const SENTENCES: Partial<Record<ReasonCode, Parameters<ConnectionTranslate>[0]>> = {
  membersElsewhere: 'off.member-feed',
  probeNotStarted: 'off.election-probe',
  tapNotStarted: 'off.observer-tap',
  singleServer: 'off.alone',
  sslQuorum: 'off.sslQuorum',
  belowChroot: 'off.chroot',
  oldProtocol: 'off.old',
  observersCounted: 'off.counted',
  nextCopy: 'waiting.copy',
  copyTooSlow: 'waiting.tooSlow',
  copyCutOff: 'waiting.cutOff',
};

/** Explains why a data source is off, waits or has failed. */
export function whyNotOn({ reason }: DataSourceView, t: ConnectionTranslate, explain: Explain): string {
  if (reason === null) return '';
  const sentence = SENTENCES[reason.code];
  if (sentence === undefined) return explain(reason);
  return t(sentence, 'minutes' in reason ? { minutes: reason.minutes } : {});
}
