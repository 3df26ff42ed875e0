import { PanelLeftClose, PanelLeftOpen } from 'lucide-react';
import { useTranslate } from '../shared/i18n/language.ts';
import { useStore } from '../shared/store.ts';
import { storedChoice } from '../shared/stores/stored-choice.ts';
import { IconButton } from '../shared/ui/controls/button.tsx';
import { useIsNarrow } from '../shared/ui/layout/use-is-phone.ts';
import { PageGroups } from './page-groups.tsx';
import { MENU } from './pages.ts';
import css from './rail.module.css';

const railWidth = storedChoice('vivarium.rail', ['wide', 'narrow']);

/** Navigation sidebar. It can be collapsed to icons; the browser remembers that choice. */
export function Rail() {
  const t = useTranslate();
  const width = useStore(railWidth, (state) => state);
  const isWindowNarrow = useIsNarrow();
  const isNarrow = width === 'narrow';
  return (
    <nav aria-label={t('nav.label')} className={css.rail} data-width={isWindowNarrow ? 'narrow' : width}>
      <PageGroups entries={MENU} classes={css} />
      {isWindowNarrow ? null : (
        <IconButton
          variant="quiet"
          className={css.width}
          icon={isNarrow ? PanelLeftOpen : PanelLeftClose}
          label={t(isNarrow ? 'rail.wide' : 'rail.narrow')}
          onClick={() => railWidth.set(isNarrow ? 'wide' : 'narrow')}
        />
      )}
    </nav>
  );
}
