import { useState } from 'react';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { EventList } from '../../../shared/member/event-list.tsx';
import { Choice } from '../../../shared/ui/button.tsx';
import { Pane } from '../../../shared/ui/pane.tsx';
import css from './events.module.css';
import { NoticeLines } from './notice-lines.tsx';

/** Lists the important events of the event log, or all changes as they arrive. */
export function EventsPane() {
  const t = useTranslate();
  const [shown, setShown] = useState<'important' | 'all'>('important');
  const options = (['important', 'all'] as const).map((value) => ({ value, text: t(`events.${value}`) }));
  return (
    <Pane
      title={t('events.title')}
      caption={t('events.order')}
      className={css.pane}
      end={<Choice label={t('events.shown')} value={shown} onChoose={setShown} options={options} />}
    >
      {shown === 'important' ? <NoticeLines /> : <EventList under="/" none={t('events.none')} />}
    </Pane>
  );
}
