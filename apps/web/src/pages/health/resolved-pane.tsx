import type { ResolvedProblems } from '@vivarium/contract';
import { useShortText } from '../../shared/health/finding-parts.tsx';
import { formatTime } from '../../shared/i18n/format.ts';
import { useClockValue } from '../../shared/stores/clock.ts';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { Table } from '../../shared/ui/table/table.tsx';
import { useHealthTexts } from './en.ts';

const timeText = (ms: number): string => formatTime(ms, 'minutes');

/** Lists the problems that have ended today, and says so if the list begins later than the day. */
export function ResolvedPane({ fromMs, problems }: ResolvedProblems) {
  const t = useHealthTexts();
  const local = useShortText();
  const midnightMs = useClockValue((nowMs) => new Date(nowMs).setHours(0, 0, 0, 0));
  const today = problems.filter(({ endedMs }) => endedMs >= midnightMs);
  if (today.length === 0) return null;
  return (
    <Pane
      title={t('resolved')}
      caption={fromMs > midnightMs && t('resolved.since', { time: timeText(fromMs) })}
    >
      <Table
        label={t('resolved')}
        rows={today}
        rowKey={({ id, endedMs }) => `${id} ${endedMs}`}
        columns={[
          { head: t('resolved.problem'), fit: 'wrap', cell: ({ text }) => local(text) },
          { head: t('resolved.time'), variant: 'number', cell: ({ endedMs }) => timeText(endedMs) },
        ]}
      />
    </Pane>
  );
}
