import { ChevronDown, Pause, Play } from 'lucide-react';
import { demo, presentDemoOf, usePauseDemo, usePresentDemo } from '../../shared/demo/demo-store.ts';
import { useDemoTexts } from '../../shared/demo/en.ts';
import { useStore } from '../../shared/store.ts';
import buttonCss from '../../shared/ui/button.module.css';
import { LazyBoundary } from '../../shared/ui/lazy-boundary.tsx';
import { lazyComponent } from '../../shared/ui/lazy-component.tsx';
import { Popup, usePopup } from '../../shared/ui/popup.tsx';
import css from './demo-button.module.css';

const DemoMenu = lazyComponent(async () => (await import('./demo-menu.tsx')).DemoMenu);

function LiveMenu({ onClose }: { readonly onClose: () => void }) {
  const view = usePresentDemo();
  return view && <DemoMenu view={view} onClose={onClose} />;
}

/** Button that pauses the demo, with a menu for its clients. Hidden when there is no demo. */
export function DemoButton() {
  const t = useDemoTexts();
  const isPaused = useStore(demo, (state) => presentDemoOf(state)?.isPaused);
  const { button, popup } = usePopup();
  const pauseDemo = usePauseDemo();
  if (isPaused === undefined) return null;
  const Icon = isPaused ? Play : Pause;
  return (
    <>
      {/* biome-ignore lint/a11y/useSemanticElements: a fieldset cannot be laid out as one control here. */}
      <span
        role="group"
        aria-label={t('demo')}
        className={`${buttonCss.group} ${css.group}`}
        data-paused={isPaused}
      >
        <button
          type="button"
          className={buttonCss.option}
          aria-label={t(isPaused ? 'resume' : 'pause')}
          title={t(isPaused ? 'resume' : 'pause')}
          onClick={() => void pauseDemo(!isPaused)}
        >
          <Icon size={14} />
          <span className={css.words}>{t(isPaused ? 'resume' : 'pause')}</span>
        </button>
        <button
          type="button"
          className={buttonCss.option}
          aria-label={t('menu')}
          title={t('menu')}
          {...button}
        >
          <ChevronDown size={14} />
        </button>
      </span>
      {popup && (
        <Popup {...popup} label={t('menu')} className={css.menu}>
          <LazyBoundary fallback={null}>
            <LiveMenu onClose={popup.onClose} />
          </LazyBoundary>
        </Popup>
      )}
    </>
  );
}
