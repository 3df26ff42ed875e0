import { ChevronDown, Pause, Play } from 'lucide-react';
import { lazy, useId, useMemo, useRef, useState } from 'react';
import {
  demo,
  useDemoFeed,
  useIsDemoAbsent,
  usePauseDemo,
  usePresentDemo,
  useStartDemo,
} from '../../shared/demo/demo-store.ts';
import { useDemoTexts } from '../../shared/demo/en.ts';
import { fetched } from '../../shared/ui/fetched.ts';
import { Part } from '../../shared/ui/part.tsx';
import { type Command, useCommands } from '../palette/commands.ts';
import css from './demo-button.module.css';

const DemoMenu = lazy(async () => ({ default: (await fetched(() => import('./demo-menu.tsx'))).DemoMenu }));

const ICON = { size: 14, strokeWidth: 1.75, 'aria-hidden': true } as const;
const MENU_PX = 352;
const MARGIN_PX = 8;

/** Subscribes to the state of the demo and adds its commands to the command palette. */
export function useDemo(): void {
  useDemoFeed();
  useDemoCommands();
}

/** Button that pauses the demo, with a menu for its clients. Hidden when there is no demo. */
export function DemoButton() {
  const dt = useDemoTexts();
  const view = usePresentDemo();
  const [isOpen, setOpen] = useState(false);
  const group = useRef<HTMLSpanElement>(null);
  const menu = useRef<HTMLDivElement>(null);
  const id = useId();
  const pauseDemo = usePauseDemo();
  if (view === null) return null;
  const place = () => {
    const box = group.current?.getBoundingClientRect();
    if (box === undefined || menu.current === null) return;
    const rightmost = Math.max(MARGIN_PX, innerWidth - MENU_PX - MARGIN_PX);
    menu.current.style.left = `${Math.min(box.left, rightmost)}px`;
    menu.current.style.top = `${box.bottom + 6}px`;
  };
  const { isPaused } = view;
  const Icon = isPaused ? Play : Pause;
  return (
    <>
      {/* biome-ignore lint/a11y/useSemanticElements: a fieldset cannot be laid out as one control here. */}
      <span ref={group} role="group" aria-label={dt('demo')} className={css.group} data-paused={isPaused}>
        <button
          type="button"
          className={css.part}
          aria-label={dt(isPaused ? 'resume' : 'pause')}
          title={dt(isPaused ? 'resume' : 'pause')}
          onClick={() => void pauseDemo(!isPaused)}
        >
          <Icon {...ICON} />
          <span className={css.words}>{dt(isPaused ? 'resume' : 'pause')}</span>
        </button>
        <button
          type="button"
          className={css.part}
          aria-label={dt('menu')}
          aria-expanded={isOpen}
          title={dt('menu')}
          popoverTarget={id}
        >
          <ChevronDown {...ICON} />
        </button>
      </span>
      <div
        ref={menu}
        id={id}
        popover="auto"
        className={css.menu}
        onBeforeToggle={place}
        onToggle={({ newState }) => setOpen(newState === 'open')}
      >
        <Part fallback={null}>
          {isOpen ? <DemoMenu view={view} onClose={() => menu.current?.hidePopover()} /> : null}
        </Part>
      </div>
    </>
  );
}

/** Adds palette commands: pause or resume the demo, or start one if none is running. */
function useDemoCommands(): void {
  const dt = useDemoTexts();
  const view = usePresentDemo();
  const isAbsent = useIsDemoAbsent();
  const isPaused = view?.isPaused;
  const startDemo = useStartDemo();
  const pauseDemo = usePauseDemo();
  const commands = useMemo((): Command[] => {
    if (isAbsent)
      return [{ id: 'demo start', text: dt('start'), note: dt('about'), run: () => void startDemo() }];
    if (isPaused === undefined) return [];
    const isIdle = demo.get().view?.actors.every(({ state }) => state === 'off') === true;
    return [
      {
        id: 'demo pause',
        text: dt(isPaused ? 'resume' : 'pause'),
        run: () => void pauseDemo(!isPaused),
      },
      ...(isIdle
        ? [{ id: 'demo start', text: dt('start'), note: dt('about'), run: () => void startDemo() }]
        : []),
    ];
  }, [dt, isAbsent, isPaused, startDemo, pauseDemo]);
  useCommands('demo', commands);
}
