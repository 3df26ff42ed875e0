import { ChevronDown } from 'lucide-react';
import { useState } from 'react';
import css from '../../shared/activity/feed/activity.module.css';
import { useFeedTexts } from '../../shared/activity/feed/en.ts';
import { OPEN_END_MS } from '../../shared/activity/feed/feed-filters.ts';
import { liveRangeOf, rangeOf } from '../../shared/activity/feed/time-range.ts';
import { formatInputTime, formatShortStamp } from '../../shared/i18n/format.ts';
import { useLoggedSpan } from '../../shared/past/use-logged-span.ts';
import { sourceHas } from '../../shared/source.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { Field } from '../../shared/ui/controls/field.tsx';
import { Form } from '../../shared/ui/controls/form.tsx';
import { Popup, usePopup } from '../../shared/ui/overlays/popup.tsx';
import { type ActivitySearch, LIVE_RANGES } from '../../shared/url/activity-search.ts';
import { type FeedAddress, NOTHING_OPEN } from './feed-address.ts';

/** Button for the time range: one that follows the present, or two fixed times. */
export function RangePicker({
  search,
  onGo,
}: {
  readonly search: ActivitySearch;
  readonly onGo: FeedAddress['go'];
}) {
  const t = useFeedTexts();
  const { button, popup } = usePopup();
  const [problem, setProblem] = useState<'reversed' | 'incomplete' | null>(null);
  const logged = useLoggedSpan();
  const live = liveRangeOf(search);
  const { fromMs, toMs } = rangeOf(search);
  const isOpenEnded = toMs >= OPEN_END_MS;
  const fixed = `${fromMs === 0 ? '…' : formatShortStamp(fromMs)} – ${isOpenEnded ? t('range.now') : formatShortStamp(toMs)}`;
  const name = live === null ? fixed : t(`range.${live}`);
  const choose = (range: ActivitySearch): void => {
    setProblem(null);
    onGo({ ...NOTHING_OPEN, from: undefined, to: undefined, last: undefined, ...range });
    popup?.onClose();
  };
  const onSubmit = (fields: FormData): void => {
    const [startMs, endMs] = [Date.parse(String(fields.get('from'))), Date.parse(String(fields.get('to')))];
    if (startMs < endMs) choose({ from: String(startMs), to: String(endMs) });
    else setProblem(Number.isNaN(startMs + endMs) ? 'incomplete' : 'reversed');
  };
  const defaults = {
    from: fromMs || (logged?.fromMs ?? rangeOf({}).fromMs),
    to: isOpenEnded ? (logged?.toMs ?? Date.now()) + 1_000 : toMs,
  };
  return (
    <div>
      <Button aria-label={t('range.current', { name })} {...button}>
        {name}
        <ChevronDown size={14} />
      </Button>
      {popup ? (
        <Popup {...popup} label={t('range')}>
          <Form className={`column ${css.range}`} aria-label={t('range')} onSubmit={onSubmit}>
            <div className={`field ${css.presets}`}>
              {(sourceHas('changes') ? LIVE_RANGES : (['all'] as const)).map((last) => (
                <Button key={last} aria-pressed={last === live} onClick={() => choose({ last })}>
                  {t(`range.${last}`)}
                </Button>
              ))}
            </div>
            {(['from', 'to'] as const).map((end) => (
              <Field
                key={end}
                name={end}
                label={t(`range.${end}`)}
                type="datetime-local"
                step={1}
                defaultValue={formatInputTime(defaults[end])}
              />
            ))}
            {problem === null ? null : <p role="alert">{t(`range.${problem}`)}</p>}
            <Button type="submit" variant="primary">
              {t('range.show')}
            </Button>
          </Form>
        </Popup>
      ) : null}
    </div>
  );
}
