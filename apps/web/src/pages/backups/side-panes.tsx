import type { BackupsView } from '@vivarium/contract';
import { Check, CircleHelp, Minus } from 'lucide-react';
import { useLocalText } from '../../shared/health/finding-parts.tsx';
import { formatTimestamp } from '../../shared/i18n/format.ts';
import { escapeInvisible } from '../../shared/path.ts';
import { Button } from '../../shared/ui/button.tsx';
import { Fact, Facts } from '../../shared/ui/facts.tsx';
import { Pane } from '../../shared/ui/pane.tsx';
import { VisibilityLink } from '../../shared/ui/visibility-link.tsx';
import css from './backups.module.css';
import { useBackupTexts } from './en.ts';
import { useBackupLabels } from './use-backup-labels.ts';

const SOURCE_ICONS = { yes: Check, no: Minus, maybe: CircleHelp } as const;

interface SchedulePaneProps {
  readonly view: BackupsView;
  readonly onSchedule: () => void;
}

export function SchedulePane({ view, onSchedule }: SchedulePaneProps) {
  const { schedule, retention, store, transactions, isEncrypting } = view;
  const t = useBackupTexts();
  const { period } = useBackupLabels();
  const button = <Button onClick={onSchedule}>{t('schedule.change')}</Button>;
  return (
    <Pane title={t('schedule')} end={button}>
      <div className={css.body}>
        <Facts>
          <Fact name={t('schedule.every')}>
            {schedule === null
              ? t('schedule.none')
              : schedule.at === null
                ? t('every', { span: period(schedule.everyMs) })
                : t('dailyAt', { time: schedule.at, zone: schedule.timeZone })}
          </Fact>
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
          {schedule === null ? null : (
            <Fact name={t('alert')}>{t('alert.after', { span: period(schedule.alertAfterMs) })}</Fact>
          )}
        </Facts>
        <p className={css.soft}>{t(isEncrypting ? 'secrets.encrypted' : 'secrets')}</p>
      </div>
    </Pane>
  );
}

export function SourcesPane({ sources }: Pick<BackupsView, 'sources'>) {
  const t = useBackupTexts();
  const local = useLocalText();
  return (
    <Pane title={t('sources')} caption={sources.length > 1 && t('sources.order')}>
      <ul className={`${css.body} ${css.sources}`}>
        {sources.map(({ source, isUsable, note }) => {
          const usable = isUsable === null ? 'maybe' : isUsable ? 'yes' : 'no';
          const Icon = SOURCE_ICONS[usable];
          return (
            <li key={source} data-usable={usable}>
              <strong>{t(`source.${source}`)}</strong>
              <span>
                <Icon size={13} />
                {t(`usable.${usable}`)}
              </span>
              <p className={css.soft}>
                {t(`about.${source}`)} {note === null ? null : local(note)}{' '}
                {source === 'tap' && isUsable === false ? <VisibilityLink /> : null}
              </p>
            </li>
          );
        })}
      </ul>
    </Pane>
  );
}
