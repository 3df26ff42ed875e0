import { PanelLeftClose, PanelLeftOpen } from 'lucide-react';
import { useTranslate } from '../shared/i18n/language.ts';
import { useStore } from '../shared/store.ts';
import { storedChoice } from '../shared/stores/stored-choice.ts';
import { PageGroups } from './page-groups.tsx';
import { MENU } from './pages.ts';
import css from './rail.module.css';

const railWidth = storedChoice('vivarium.rail', ['wide', 'narrow']);

/** Navigation sidebar. It can be collapsed to icons; the browser remembers that choice. */
export function Rail() {
  const t = useTranslate();
  const width = useStore(railWidth, (state) => state);
  const isNarrow = width === 'narrow';
  return (
    <nav aria-label={t('nav.label')} className={css.rail} data-width={width}>
      <PageGroups entries={MENU} classes={css} />
      <button
        type="button"
        className={css.width}
        aria-label={t(isNarrow ? 'rail.wide' : 'rail.narrow')}
        title={t(isNarrow ? 'rail.wide' : 'rail.narrow')}
        onClick={() => railWidth.set(isNarrow ? 'wide' : 'narrow')}
      >
        {isNarrow ? <PanelLeftOpen size={16} /> : <PanelLeftClose size={16} />}
      </button>
    </nav>
  );
}
