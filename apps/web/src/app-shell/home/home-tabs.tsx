import { Settings as SettingsIcon } from 'lucide-react';
import { useState } from 'react';
import { useTranslate } from '../../shared/i18n/language.ts';
import { Dialog, DialogActions } from '../../shared/ui/overlays/dialog.tsx';
import moreCss from '../phone/more-pages.module.css';
import css from '../phone/phone-tabs.module.css';
import { Preferences } from '../preferences.tsx';
import { HomePages } from './home-pages.tsx';

/** Bottom tab bar on phones for the pages that belong to no ensemble. The last tab opens the settings. */
export function HomeTabs() {
  const t = useTranslate();
  const [isOpen, setOpen] = useState(false);
  return (
    <nav aria-label={t('nav.label')} className={css.tabs}>
      <HomePages classes={{ ...(css.tab === undefined ? {} : { entry: css.tab }) }} iconSize={20} />
      <button type="button" className={css.tab} aria-haspopup="dialog" onClick={() => setOpen(true)}>
        <SettingsIcon size={20} strokeWidth={1.6} aria-hidden="true" />
        <span>{t('nav.more')}</span>
      </button>
      {isOpen ? (
        <Dialog title={t('nav.more')} onClose={() => setOpen(false)}>
          <div className={moreCss.settings}>
            <Preferences />
          </div>
          <DialogActions onClose={() => setOpen(false)} />
        </Dialog>
      ) : null}
    </nav>
  );
}
