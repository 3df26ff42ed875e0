import { useQuery } from '@tanstack/react-query';
import { type FailoverSummary, type MemberOutage, windowAround, windowOfElection } from '@vivarium/contract';
import { maintenanceQuery } from '../../shared/api/health.ts';
import { useActiveWindows } from '../../shared/health/maintenance.tsx';
import { escapeInvisible } from '../../shared/path.ts';
import { useClockValue } from '../../shared/stores/clock.ts';
import { useFailoverTexts } from './en.ts';

/** Follows the description of an election or an outage that lies inside a maintenance window. */
export function PlannedMark({ record }: { readonly record: FailoverSummary | MemberOutage }) {
  const t = useFailoverTexts();
  const { data } = useQuery(maintenanceQuery(useActiveWindows()));
  const windows = data === undefined ? [] : [...data.active, ...data.ended];
  const window = useClockValue((nowMs) =>
    'cause' in record
      ? windowOfElection(windows, record, nowMs)
      : windowAround(
          windows,
          { name: record.name, address: record.name },
          record.sinceMs,
          record.untilMs ?? nowMs,
        ),
  );
  if (window === undefined) return null;
  return (
    <span className="label" data-testid="planned">
      {' · '}
      {t('planned', { reason: escapeInvisible(window.reason) })}
    </span>
  );
}
