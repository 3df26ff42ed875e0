import { useQuery } from '@tanstack/react-query';
import { type FailoverSummary, type MemberOutage, windowAround, windowOfElection } from '@vivarium/contract';
import { maintenanceQuery } from '../../shared/api/health.ts';
import { useActiveWindows } from '../../shared/health/maintenance.tsx';
import { escapeInvisible } from '../../shared/path.ts';
import { useClockValue } from '../../shared/stores/clock.ts';
import { useFailoverTexts } from './en.ts';

type Described = FailoverSummary | MemberOutage;

/** Returns the words that follow the description of a record inside a maintenance window; empty for any other. */
export function usePlannedText(record: Described | undefined): string {
  const t = useFailoverTexts();
  const { data } = useQuery(maintenanceQuery(useActiveWindows()));
  const windows = data === undefined ? [] : [...data.active, ...data.ended];
  const window = useClockValue((nowMs) => {
    if (record === undefined) return undefined;
    if ('cause' in record) return windowOfElection(windows, record, nowMs);
    const member = { name: record.name, address: record.name };
    return windowAround(windows, member, record.sinceMs, record.untilMs ?? nowMs);
  });
  return window === undefined ? '' : ` · ${t('planned', { reason: escapeInvisible(window.reason) })}`;
}

/** Follows the description of an election or an outage that lies inside a maintenance window. */
export function PlannedMark({ record }: { readonly record: Described }) {
  const text = usePlannedText(record);
  if (text === '') return null;
  return (
    <span className="label" data-testid="planned">
      {text}
    </span>
  );
}
