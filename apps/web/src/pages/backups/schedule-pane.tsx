import { useQuery } from '@tanstack/react-query';
import type { BackupsView } from '@vivarium/contract';
import { useState } from 'react';
import { alertsQuery } from '../../shared/api/alerts.ts';
import { Copyable, useLocalText } from '../../shared/health/finding-parts.tsx';
import { formatTimestamp } from '../../shared/i18n/format.ts';
import { escapeInvisible } from '../../shared/path.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { Fact, Facts } from '../../shared/ui/layout/facts.tsx';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { ManualLink } from '../../shared/ui/links/manual-link.tsx';
import { VisibilityLink } from '../../shared/ui/links/visibility-link.tsx';
import { Status } from '../../shared/ui/notes/status.tsx';
import css from './backups.module.css';
import { scheduleSetting } from './commands.ts';
import { useBackupTexts } from './en.ts';
import { ScheduleDialog } from './schedule-dialog.tsx';
import { useBackupLabels } from './use-backup-labels.ts';

const SOURCE_LEVELS = { yes: 'ok', no: 'advice', maybe: 'unknown' } as const;

/** Says when missing backups will send an alert, or why they will not. */
function AlertFact({ afterMs }: { readonly afterMs: number }) {
  const t = useBackupTexts();
  const { period } = useBackupLabels();
  const { data: alerts } = useQuery(alertsQuery);
  if (alerts === undefined) return null;
  if (alerts.destinations.every(({ reason }) => reason?.code === 'badAddress'))
    return <Fact name={t('alert')}>{t('alert.noDestination')}</Fact>;
  const isOn = alerts.rules.some(({ check }) => check === 'backup');
  return (
    <Fact name={t('alert')}>{isOn ? t('alert.after', { span: period(afterMs) }) : t('alert.excluded')}</Fact>
  );
}

/** Shows when backups are made, how long they are kept and where they come from. */
export function SchedulePane({ view }: { readonly view: BackupsView }) {
  const { schedule, retention, store, transactions, isEncrypting } = view;
  const t = useBackupTexts();
  const { period } = useBackupLabels();
  return (
    <Pane title={t('schedule')}>
      <div className={`${css.body} ${css.scroll}`}>
        <Facts>
          <Fact name={t('schedule.every')}>
            {schedule === null
              ? t('schedule.none')
              : schedule.at === null
                ? t('every', { span: period(schedule.everyMs) })
                : t('dailyAt', { time: schedule.at, zone: schedule.timeZone })}
          </Fact>
          {schedule === null ? null : (
            <Fact name={t('next')}>{formatTimestamp(schedule.nextAtMs, 'minutes')}</Fact>
          )}
          {retention === null ? (
            <Fact name={t('keep.all')}>{t('keep.forever')}</Fact>
          ) : (
            (['all', 'daily', 'weekly'] as const)
              .filter((tier) => retention[`${tier}Ms`] > 0)
              .map((tier) => (
                <Fact key={tier} name={t(`keep.${tier}`)}>
                  {period(retention[`${tier}Ms`])}
                </Fact>
              ))
          )}
          <Fact name={t('store')}>
            <span className="mono">{escapeInvisible(store)}</span>
          </Fact>
          {transactions === undefined ? null : (
            <Fact name={t('transactions')}>
              {transactions.copiedAtMs === null
                ? t('transactions.none')
                : t('transactions.until', { time: formatTimestamp(transactions.copiedAtMs, 'minutes') })}
            </Fact>
          )}
          {schedule === null ? null : <AlertFact afterMs={schedule.alertAfterMs} />}
        </Facts>
        {view.configuredBy === 'page' ? <EditSchedule view={view} /> : null}
        <p className="soft">{t(isEncrypting ? 'secrets.encrypted' : 'secrets')}</p>
        {view.configuredBy === 'page' ? null : <ScheduleHelp view={view} />}
        <Sources sources={view.sources} />
      </div>
    </Pane>
  );
}

function EditSchedule({ view }: { readonly view: BackupsView }) {
  const t = useBackupTexts();
  const [isOpen, setOpen] = useState(false);
  return (
    <div className="row">
      <Button onClick={() => setOpen(true)}>
        {t(view.schedule === null ? 'schedule.add' : 'schedule.edit')}
      </Button>
      {isOpen ? <ScheduleDialog view={view} onClose={() => setOpen(false)} /> : null}
    </div>
  );
}

/** Shows the flags or the YAML for a schedule that the page cannot set. */
function ScheduleHelp({ view }: { readonly view: BackupsView }) {
  const t = useBackupTexts();
  return (
    <details>
      <summary>{t(view.schedule === null ? 'schedule.set' : 'schedule.change')}</summary>
      <p className="soft">{t(view.configuredBy === 'file' ? 'schedule.file' : 'schedule.flags')}</p>
      <Copyable text={scheduleSetting(view)} />
      <p className="soft">
        {view.retention === null ? t('schedule.keep') : null}
        <ManualLink topic="backups" />
      </p>
    </details>
  );
}

function Sources({ sources }: Pick<BackupsView, 'sources'>) {
  const t = useBackupTexts();
  const local = useLocalText();
  return (
    <details>
      <summary>{t('sources')}</summary>
      <ol className={css.stack}>
        {sources.map(({ source, isUsable, note }) => {
          const usable = isUsable === null ? 'maybe' : isUsable ? 'yes' : 'no';
          return (
            <li key={source} data-usable={usable}>
              <p className="row">
                <strong>{t(`source.${source}`)}</strong>
                <Status level={SOURCE_LEVELS[usable]}>{t(`usable.${usable}`)}</Status>
              </p>
              <p className="soft">
                {t(`about.${source}`)} {note === null ? null : local(note)}{' '}
                {source === 'tap' && isUsable === false ? <VisibilityLink /> : null}
              </p>
            </li>
          );
        })}
      </ol>
    </details>
  );
}
