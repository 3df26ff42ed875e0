import type { ClientRecoveryView, FailoverSummary } from '@vivarium/contract';

/** Returns the latest outage if it began after a failover had ended, so that the failover's record does not describe it. */
export function outageAfter(
  { endedAtMs }: Pick<FailoverSummary, 'endedAtMs'>,
  recoveries: readonly ClientRecoveryView[] | undefined,
): ClientRecoveryView | undefined {
  const latest = recoveries?.at(-1);
  return latest !== undefined && endedAtMs !== null && latest.sinceMs > endedAtMs ? latest : undefined;
}
