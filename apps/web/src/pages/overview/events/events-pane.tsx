import type { OutlineView } from '@vivarium/contract';
import { useState } from 'react';
import { LatestList } from '../../../shared/activity/latest-list.tsx';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { SegmentedControl } from '../../../shared/ui/controls/button.tsx';
import { Pane } from '../../../shared/ui/layout/pane.tsx';
import { LazyBoundary } from '../../../shared/ui/loading/lazy-boundary.tsx';
import { lazyComponent } from '../../../shared/ui/loading/lazy-component.tsx';
import { useEventTexts } from './en.ts';
import css from './events.module.css';

const BusiestPaths = lazyComponent(async () => (await import('./busiest-paths.tsx')).BusiestPaths);

/** Lists the important events, all of them, or the busiest paths. */
export function EventsPane({ outline }: { readonly outline: OutlineView | null }) {
  const t = useTranslate();
  const tEvent = useEventTexts();
  const [shown, setShown] = useState('important');
  const counts = outline?.busiest && outline.writes && { busiest: outline.busiest, writes: outline.writes };
  const options = [
    { value: 'important', text: t('events.important') },
    { value: 'all', text: t('events.all') },
    ...(counts ? [{ value: 'busiest', text: tEvent('busiest') }] : []),
  ];
  return (
    <Pane
      title={t('events.title')}
      className={css.pane}
      end={<SegmentedControl label={t('events.shown')} value={shown} onChoose={setShown} options={options} />}
    >
      <LazyBoundary key={shown} fallback={null}>
        {shown === 'important' ? (
          <LatestList level="important" label={tEvent('list')} />
        ) : shown === 'busiest' && counts ? (
          <BusiestPaths {...counts} />
        ) : (
          <LatestList level="routine" label={t('events.title')} />
        )}
      </LazyBoundary>
    </Pane>
  );
}
