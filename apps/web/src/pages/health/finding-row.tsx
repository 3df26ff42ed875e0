import type { Finding } from '@vivarium/contract';
import { Bell, BellOff } from 'lucide-react';
import { unmuteMutation } from '../../shared/api/health.ts';
import { useSubmit } from '../../shared/api/use-submit.ts';
import { useFindingTexts } from '../../shared/health/en.ts';
import { Copyable, Level, Subject, useLocalText } from '../../shared/health/finding-parts.tsx';
import { formatStamp } from '../../shared/i18n/format.ts';
import { visible } from '../../shared/path.ts';
import { useRightBlock } from '../../shared/stores/write-block.ts';
import { Button } from '../../shared/ui/button.tsx';
import { FaultNote } from '../../shared/ui/fault-note.tsx';
import { ROW_MARK } from '../../shared/ui/list-keys.ts';
import { say } from '../../shared/ui/toast.ts';
import { useHealthTexts } from './en.ts';
import css from './health.module.css';

interface FindingRowProps {
  readonly finding: Finding;
  readonly onMute: () => void;
}

/** One finding: level and date, cause and evidence, consequence, fix. */
export function FindingRow({ finding, onMute }: FindingRowProps) {
  const ht = useHealthTexts();
  const ft = useFindingTexts();
  const local = useLocalText();
  const block = useRightBlock('operate');
  const unmute = useSubmit(unmuteMutation);
  const { id, rule, level, mute, copy, sinceMs, dueMs } = finding;
  const Icon = mute === null ? BellOff : Bell;
  const onUnmute = () => void unmute.submit(id, { onSuccess: () => say(ht('unmute.done')) });
  return (
    <li
      className={css.finding}
      data-rule={rule}
      data-urgent={level === 'now' && mute === null}
      tabIndex={-1}
      {...ROW_MARK}
    >
      <Level level={level} />
      <p className={css.when}>
        {dueMs === null ? ht('since', { time: minuteText(sinceMs) }) : ht('due', { time: minuteText(dueMs) })}
      </p>
      <div className={css.title}>
        <h3>{local(finding.text)}</h3>
        <Subject finding={finding} />
      </div>
      <p className={css.evidence}>
        {local(finding.evidence)}
        <small>{ht('source', { source: local(finding.source) })}</small>
      </p>
      <p className={css.consequence}>{local(finding.consequence)}</p>
      <div className={css.fix}>
        <b>{ft('fix')}</b>
        {local(finding.fix)}
        {copy === null ? null : <Copyable text={copy} />}
      </div>
      <Button look="quiet" className={css.mute} block={block} onClick={mute === null ? onMute : onUnmute}>
        <Icon size={13} strokeWidth={1.75} aria-hidden="true" />
        {ht(mute === null ? 'mute' : 'unmute')}
      </Button>
      {mute === null ? null : (
        <div className={css.muted}>
          {ht('mute.by', { who: mute.who, time: minuteText(mute.untilMs), reason: visible(mute.reason) })}
          {unmute.fault === null ? null : <FaultNote fault={unmute.fault} />}
        </div>
      )}
    </li>
  );
}

/** Formats a time to the minute, with its date unless it is today. */
function minuteText(ms: number): string {
  const isToday = new Date(ms).toDateString() === new Date().toDateString();
  return formatStamp(ms).slice(isToday ? 'YYYY-MM-DD '.length : 0, -':SS'.length);
}
