import { ChevronDown, Pause, Play } from 'lucide-react';
import { demo, presentDemoOf, usePauseDemo, usePresentDemo } from '../../shared/demo/demo-store.ts';
import { useDemoTexts } from '../../shared/demo/en.ts';
import { useStore } from '../../shared/store.ts';
import { Button, IconButton } from '../../shared/ui/controls/button.tsx';
import { LazyBoundary } from '../../shared/ui/loading/lazy-boundary.tsx';
import { lazyComponent } from '../../shared/ui/loading/lazy-component.tsx';
import { Popup, usePopup } from '../../shared/ui/overlays/popup.tsx';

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
  return (
    <>
      <Button variant="quiet" aria-label={t('menu')} title={t('menu')} {...button}>
        {t('demo')}
        <ChevronDown size={14} />
      </Button>
      <IconButton
        variant="quiet"
        icon={isPaused ? Play : Pause}
        label={t(isPaused ? 'resume' : 'pause')}
        onClick={() => void pauseDemo(!isPaused)}
      />
      {popup && (
        <Popup {...popup} label={t('menu')}>
          <LazyBoundary fallback={null}>
            <LiveMenu onClose={popup.onClose} />
          </LazyBoundary>
        </Popup>
      )}
    </>
  );
}
