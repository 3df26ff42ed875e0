import { useIsDemoAbsent, usePauseDemo, usePresentDemo, useStartDemo } from '../../shared/demo/demo-store.ts';
import { useDemoTexts } from '../../shared/demo/en.ts';
import type { PaletteCommand } from './commands.ts';

/** Returns palette commands that pause or resume the demo, and start it if no demo client runs. */
export function useDemoCommands(): readonly PaletteCommand[] {
  const t = useDemoTexts();
  const view = usePresentDemo();
  const isAbsent = useIsDemoAbsent();
  const startDemo = useStartDemo();
  const pauseDemo = usePauseDemo();
  const start = { id: 'demo start', text: t('start'), note: t('about'), run: () => void startDemo() };
  if (view === null) return isAbsent ? [start] : [];
  const { isPaused, actors } = view;
  const pause = {
    id: 'demo pause',
    text: t(isPaused ? 'resume' : 'pause'),
    run: () => void pauseDemo(!isPaused),
  };
  return actors.every(({ state }) => state === 'off') ? [pause, start] : [pause];
}
