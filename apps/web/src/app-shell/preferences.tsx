import { useQuery } from '@tanstack/react-query';
import { EllipsisVertical } from 'lucide-react';
import { meQuery } from '../shared/api/sign-in.ts';
import { switchLanguage, useLanguage, useTranslate } from '../shared/i18n/language.ts';
import { initialsOf } from '../shared/initials.ts';
import { sourceHas } from '../shared/source.ts';
import { Button, SegmentedControl } from '../shared/ui/controls/button.tsx';
import { manualAddress } from '../shared/ui/links/manual-link.tsx';
import { LazyBoundary } from '../shared/ui/loading/lazy-boundary.tsx';
import { lazyComponent } from '../shared/ui/loading/lazy-component.tsx';
import { Popup, usePopup } from '../shared/ui/overlays/popup.tsx';
import { showToast } from '../shared/ui/overlays/toast.ts';
import { canNotify, switchNotifications, useNotifications } from './notifications.ts';
import css from './preferences.module.css';
import { chooseTheme, THEMES, useTheme } from './theme.ts';

const SignOut = lazyComponent(async () => (await import('./sign-out.tsx')).SignOut);

/** Button in the top bar that opens the preferences. It shows the initials of the person who is signed in. */
export function PreferencesMenu() {
  const label = useTranslate()('preferences.label');
  const { button, popup } = usePopup();
  const name = useQuery(meQuery).data?.name;
  return (
    <>
      <Button variant="quiet" aria-label={label} title={label} data-testid="preferences" {...button}>
        {name ? initialsOf(name) : null}
        <EllipsisVertical size={15} />
      </Button>
      {popup && (
        <Popup {...popup} label={label} className={css.menu}>
          <Preferences />
        </Popup>
      )}
    </>
  );
}

/** Theme, language, notifications, the link to the manual, and signing out. */
export function Preferences() {
  const t = useTranslate();
  const theme = useTheme();
  const language = useLanguage();
  return (
    <div className={css.preferences}>
      <span>{t('theme.label')}</span>
      <SegmentedControl
        label={t('theme.label')}
        value={theme}
        onChoose={chooseTheme}
        options={THEMES.map((value) => ({ value, text: t(`theme.${value}`) }))}
      />
      <span>{t('language.label')}</span>
      <SegmentedControl
        label={t('language.label')}
        value={language}
        onChoose={(next) => void switchLanguage(next, true)}
        options={[
          { value: 'en', text: 'English' },
          { value: 'zh', text: <span lang="zh-CN">简体中文</span> },
        ]}
      />
      {canNotify && sourceHas('status') ? <Notifications /> : null}
      <div className={css.foot}>
        <a href={manualAddress('start', language)} target="_blank" rel="noreferrer">
          {t('manual')}
        </a>
        <LazyBoundary fallback={null}>
          <SignOut />
        </LazyBoundary>
      </div>
    </div>
  );
}

/** Control that turns browser notifications about a new leader or a lost quorum on and off. */
function Notifications() {
  const t = useTranslate();
  const isOn = useNotifications();
  const toggle = async () => {
    const isDone = await switchNotifications(!isOn);
    showToast(t(!isDone ? 'notify.refused' : isOn ? 'notify.isOff' : 'notify.isOn'));
  };
  return (
    <label>
      <input type="checkbox" checked={isOn} onChange={() => void toggle()} />
      {t('notify.label')}
    </label>
  );
}
