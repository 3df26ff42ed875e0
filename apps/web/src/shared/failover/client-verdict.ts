import type { ClientRecoveryView } from '@vivarium/contract';
import { formatTime } from '../i18n/format.ts';
import type { Translate } from '../i18n/language.ts';
import { lastedText } from './outage-text.ts';

/** Clients that reconnect do so within this time. Connections that open later may belong to other clients, ms. */
const LATE_MS = 60_000;

/**
 * Returns the verdict on the clients after an outage, without a final period.
 * @param tense `past` for a log entry, which is still read when the verdict has changed
 */
export function clientVerdictText(
  recovery: ClientRecoveryView,
  t: Translate,
  tense: 'present' | 'past' = 'present',
): string {
  const comparison = comparisonText(recovery, t, tense);
  const what = isBackLate(recovery) ? t('clients.late', { what: comparison }) : comparison;
  return recovery.isInterrupted
    ? t('clients.interrupted', { what, time: formatTime(recovery.asOfMs) })
    : what;
}

/** Returns whether the clients are back with no doubt left: no recent connection is gone, and the observation was not cut short. */
export function isAllClear(recovery: ClientRecoveryView): boolean {
  const { verdict, transient, isInterrupted } = recovery;
  return verdict === 'back' && transient === 0 && !isInterrupted && !isBackLate(recovery);
}

export interface ClientNotice {
  /** A whole sentence. */
  readonly text: string;
  /** False if clients only may be missing. */
  readonly areMissing: boolean;
}

/** Returns the sentence that a heading adds if clients are missing, or if their return is in doubt; otherwise null. */
export function clientNotice(recovery: ClientRecoveryView, t: Translate): ClientNotice | null {
  const { verdict, transient } = recovery;
  if (verdict === 'missing')
    return { text: t('failover.heading', { what: clientVerdictText(recovery, t) }), areMissing: true };
  if (verdict === 'back' && transient > 0)
    return { text: t('clients.doubt.recent', { n: transient }), areMissing: false };
  return isBackLate(recovery) ? { text: t('clients.doubt.late'), areMissing: false } : null;
}

function isBackLate({ verdict, before, sinceMs, backMs }: ClientRecoveryView): boolean {
  return verdict === 'back' && before > 0 && (backMs ?? sinceMs) - sinceMs > LATE_MS;
}

function comparisonText(recovery: ClientRecoveryView, t: Translate, tense: 'present' | 'past'): string {
  const { verdict, before, after, transient, isFinal } = recovery;
  if (verdict === 'counting' && isFinal) return t('clients.unsettled');
  if (after === null) return t(verdict === 'counting' ? 'clients.waiting' : 'clients.unknown');
  const counts = t('clients.counts', { before, after });
  if (verdict === 'unknown') return t('clients.partial', { counts });
  if (before + transient === 0) return t('clients.none');
  if (verdict === 'counting') return t('clients.counting', { before, after });
  if (verdict === 'back' && transient > 0) {
    const gone = t('clients.gone', { n: transient });
    return before === 0 ? gone : t('clients.othersBack', { gone, counts });
  }
  if (verdict !== 'missing') return t(`clients.${verdict}`, { counts });

  const n = before - after;
  if (isFinal) {
    const clients = t('clients.of', { n, before });
    const took = lastedText(recovery.asOfMs - recovery.sinceMs, t);
    return t(recovery.hasSilentMember ? 'clients.notMoved' : 'clients.lost', { clients, took });
  }
  const missing = t(tense === 'past' ? 'clients.wereMissing' : 'clients.missing', { n, before });
  const what = recovery.hasSilentMember ? t('clients.fromAnswering', { what: missing }) : missing;
  return recovery.unconfirmed > 0 ? t('clients.unconfirmed', { what, n: recovery.unconfirmed }) : what;
}

/** Returns the sentence about connections that the verdict leaves out; null if there are none or it names them itself. */
export function transientText({ verdict, transient }: ClientRecoveryView, t: Translate): string | null {
  return transient === 0 || verdict === 'back' ? null : t('clients.transient', { n: transient });
}

/** Names the outage that a verdict belongs to, and adds the connections that it leaves out. */
export function clientVerdictDetail(recovery: ClientRecoveryView, t: Translate): string {
  const { members, sinceMs } = recovery;
  const values = { names: members.join(t('between.items')), time: formatTime(sinceMs) };
  const outage = t(members.length === 0 ? 'clients.outage' : 'clients.outageOf', values);
  return [outage, transientText(recovery, t) ?? []].flat().join(' · ');
}
