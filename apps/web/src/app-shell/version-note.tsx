import { RefreshCw } from 'lucide-react';
import { useTranslate } from '../shared/i18n/language.ts';
import { useStore } from '../shared/store.ts';
import { isOutdated } from '../shared/stores/version.ts';
import { Button } from '../shared/ui/controls/button.tsx';
import css from '../shared/ui/notes/banner.module.css';

/**
 * Tells the user that the server has a newer version of the web app. After such an upgrade, this tab can no longer
 * lazy-load code of its old version.
 */
export function VersionNote() {
  const t = useTranslate();
  const isShown = useStore(isOutdated, (state) => state);
  if (!isShown) return null;
  return (
    <div className={css.note} role="status" data-testid="version-note">
      <RefreshCw size={16} />
      <span>{t('version.newer')}</span>
      <Button onClick={() => location.reload()}>{t('link.reload')}</Button>
    </div>
  );
}
