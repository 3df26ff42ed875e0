import { MINUTE_MS } from '@vivarium/timeline';
import { isWithin } from '../path.ts';
import { Button } from '../ui/controls/button.tsx';
import { usePresentDemo, useSwitchDemo } from './demo-store.ts';
import { useDemoTexts } from './en.ts';
import css from './try-processes.module.css';

/** Returns the running demo actor at or below `root` whose processes are meant to be stopped; null if there is none. */
export function useStoppable(root: string) {
  const view = usePresentDemo();
  const actor = view?.actors.find(
    ({ returnsAfterMs, roots, state }) =>
      returnsAfterMs !== undefined && state !== 'removing' && roots.some((top) => isWithin(top, root)),
  );
  if (view === null || actor === undefined) return null;
  // A paused demo opens no session and elects no leader.
  return { ...actor, isPaused: view.isPaused, minutes: Math.round((actor.returnsAfterMs ?? 0) / MINUTE_MS) };
}

/** Buttons that stop and start the processes of the demo's application at `root`. Renders nothing for any other. */
export function TryProcesses({ root }: { readonly root: string }) {
  const t = useDemoTexts();
  const switchDemo = useSwitchDemo();
  const actor = useStoppable(root);
  if (actor === null || !actor.roots.includes(root)) return null;
  return (
    <div className={css.row}>
      <strong>{t('try')}</strong>
      {actor.clients.map(({ id, isOn }) => (
        <Button
          key={id}
          disabled={actor.isPaused}
          onClick={() => void switchDemo({ actor: actor.id, client: id, isOn: !isOn })}
        >
          {t(isOn ? 'try.stop' : 'try.start', { client: id })}
        </Button>
      ))}
      <span className="label">
        {actor.isPaused ? t('try.paused') : t('try.returns', { n: actor.minutes })}
      </span>
    </div>
  );
}
