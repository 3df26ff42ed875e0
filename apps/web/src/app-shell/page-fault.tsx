import { useEffect } from 'react';
import { useTranslate } from '../shared/i18n/language.ts';
import { useStore } from '../shared/store.ts';
import { isOutdated, isTextAtStake } from '../shared/stores/version.ts';
import { Button } from '../shared/ui/controls/button.tsx';
import css from '../shared/ui/notes/banner.module.css';
import { ErrorNote } from '../shared/ui/notes/fault-note.tsx';

/**
 * Error view for a page that failed to render. If the server runs a newer version of the dashboard, reloads the page
 * automatically, but not while the user has unsaved text.
 */
export function PageFault({ error }: { readonly error: unknown }) {
  const t = useTranslate();
  const isNewer = useStore(isOutdated, (state) => state);
  useEffect(() => {
    if (isNewer && !isTextAtStake()) location.reload();
  }, [isNewer]);
  return (
    <>
      <h1 className="unseen">{t('page.title')}</h1>
      {isNewer ? null : (
        <div className={css.banner}>
          <ErrorNote error={error} />
          <Button onClick={() => location.reload()}>{t('link.reload')}</Button>
        </div>
      )}
    </>
  );
}
