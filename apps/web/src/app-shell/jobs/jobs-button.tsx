import { ListChecks } from 'lucide-react';
import { useTranslate } from '../../shared/i18n/language.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { LazyBoundary } from '../../shared/ui/loading/lazy-boundary.tsx';
import { lazyComponent } from '../../shared/ui/loading/lazy-component.tsx';
import { Popup, usePopup } from '../../shared/ui/overlays/popup.tsx';
import css from './jobs-button.module.css';

const JobsMenu = lazyComponent(async () => (await import('./jobs-menu.tsx')).JobsMenu);

/** Button in the top bar that counts the unfinished jobs, and opens the list of the latest ones. */
export function JobsButton() {
  const t = useTranslate();
  const open = useStream((state) => state.jobs).filter(({ endedAtMs }) => endedAtMs === null);
  const { button, popup } = usePopup();
  const [only] = open.length === 1 ? open : [];
  return (
    <>
      <Button
        variant="quiet"
        className={css.button}
        data-busy={open.length > 0}
        id="jobs-button"
        title={`${t('nav.jobs')} (G J)`}
        {...button}
      >
        <ListChecks size={14} />
        <span className={css.words}>{t('nav.jobs')}</span>
        {open.length > 0 ? <b>{open.length}</b> : null}
        {only?.state === 'running' && only.total ? (
          <span className={css.bar}>
            <span style={{ width: `${Math.min(100, (100 * only.done) / only.total)}%` }} />
          </span>
        ) : null}
      </Button>
      {popup && (
        <Popup {...popup} label={t('nav.jobs')} className={css.menu}>
          <LazyBoundary fallback={null}>
            <JobsMenu onClose={popup.onClose} />
          </LazyBoundary>
        </Popup>
      )}
    </>
  );
}
