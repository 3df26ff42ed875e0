import type { MouseEvent } from 'react';
import { useTranslate } from '../../shared/i18n/language.ts';
import { sourceHas } from '../../shared/source.ts';
import { Dialog, DialogActions } from '../../shared/ui/overlays/dialog.tsx';
import { DemoButton } from '../demo/demo-button.tsx';
import { HomePages } from '../home/home-pages.tsx';
import { PageGroups } from '../page-groups.tsx';
import { MENU } from '../pages.ts';
import { Preferences } from '../preferences.tsx';
import css from './more-pages.module.css';

/** Navigation menu for phones. It lists the entries that the bottom bar lacks, and the settings that larger screens show in the top bar. */
export function MorePages({ onClose }: { readonly onClose: () => void }) {
  const t = useTranslate();
  // Close the menu on any link click. Navigation closes it too, but a link to the current page does not navigate.
  const closeOnLink = ({ target }: MouseEvent) => {
    if (target instanceof Element && target.closest('a') !== null) onClose();
  };
  return (
    <Dialog title={t('nav.label')} onClose={onClose}>
      {/* biome-ignore lint/a11y: only receives the clicks of its links, which Enter also causes. */}
      <div className={css.pages} onClick={closeOnLink}>
        <PageGroups entries={MENU.filter(({ isOnPhone }) => !isOnPhone)} classes={css} />
        {sourceHas('ensembles') ? (
          <div className={css.group}>
            <HomePages classes={css} iconSize={16} />
          </div>
        ) : null}
      </div>
      <div className={css.settings}>
        {sourceHas('writes') ? <DemoButton /> : null}
        <Preferences />
      </div>
      <DialogActions onClose={onClose} />
    </Dialog>
  );
}
