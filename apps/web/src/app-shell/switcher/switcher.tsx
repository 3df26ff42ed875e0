import { useLocation } from '@tanstack/react-router';
import { ChevronDown } from 'lucide-react';
import { useEffect } from 'react';
import { noteOpened } from '../../shared/ensembles/last-opened.ts';
import { Tag } from '../../shared/ensembles/tag.tsx';
import { currentEnsemble, isHome } from '../../shared/http/address.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import { useEnsembleLabel } from '../../shared/stores/use-ensemble-label.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { LazyBoundary } from '../../shared/ui/loading/lazy-boundary.tsx';
import { lazyComponent } from '../../shared/ui/loading/lazy-component.tsx';
import { Popup, usePopup } from '../../shared/ui/overlays/popup.tsx';
import css from './switcher.module.css';

const SwitcherList = lazyComponent(async () => (await import('./switcher-list.tsx')).SwitcherList);

/** Button that shows the current ensemble's name and opens the list of ensembles. */
export function Switcher() {
  const t = useTranslate();
  const label = useEnsembleLabel();
  const tag = useStream((state) => state.guard?.tag ?? null);
  const link = useStream((state) => state.link.state);
  const { button, popup } = usePopup();
  const address = useLocation({ select: ({ href }) => href });
  useEffect(() => {
    if (!isHome && label !== undefined) noteOpened(currentEnsemble);
  }, [label]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: another page closes the list.
  useEffect(() => popup?.onClose(), [address]);
  return (
    <div className={css.switcher}>
      <Button variant="quiet" className={css.chip} data-link={isHome ? undefined : link} {...button}>
        {isHome || tag === null ? null : <Tag tag={tag} />}
        <span className="cut">
          {titleOf(label, tag) ?? t(isHome || link === 'refused' ? 'nav.ensembles' : 'link.connecting')}
        </span>
        <ChevronDown size={14} />
      </Button>
      {popup && (
        <Popup {...popup} label={t('nav.ensembles')} className={css.list}>
          <LazyBoundary fallback={null} takesKeys>
            <SwitcherList onClose={popup.onClose} />
          </LazyBoundary>
        </Popup>
      )}
    </div>
  );
}

/** Returns the label of the ensemble without its tag, which is shown as a separate badge. */
function titleOf(label: string | undefined, tag: string | null): string | undefined {
  const end = ` · ${tag}`;
  return label?.endsWith(end) === true ? label.slice(0, -end.length) : label;
}
