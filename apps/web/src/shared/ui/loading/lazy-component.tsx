import { type ComponentType, createContext, type ReactNode, useContext, useEffect, useState } from 'react';
import { createStore, useStore } from '../../store.ts';
import { whenInputPauses } from '../keyboard/input-pause.ts';
import { loadModule } from './load-module.ts';

/** What a lazy component shows while its code loads. */
export const LazyFallback = createContext<ReactNode>(null);

/**
 * Returns a component whose code and texts load at its first render, or at `preload`. It does not suspend, because
 * React keeps the fallback of a Suspense boundary for 300 ms, however soon the code arrives.
 */
export function lazyComponent<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
): ComponentType<Props> & { readonly preload: () => void } {
  const loaded = createStore<{ readonly Component: ComponentType<Props> } | null>(null);
  /** Number of instances, whose fallbacks the user may be pressing or typing in. */
  let mounted = 0;
  const remember = async (): Promise<void> => {
    const Component = loaded.get()?.Component ?? (await loadModule(load));
    const show = (): void => void (loaded.get() === null && loaded.set({ Component }));
    if (mounted > 0) whenInputPauses(show);
    else show();
  };
  // biome-ignore lint/correctness/noComponentHookFactories: like React's `lazy`, this runs once for each component.
  function LazyComponent(props: Props) {
    const code = useStore(loaded, (state) => state);
    const fallback = useContext(LazyFallback);
    const [failure, setFailure] = useState<{ readonly error: unknown } | null>(null);
    useEffect(() => {
      mounted += 1;
      remember().catch((error: unknown) => setFailure({ error }));
      return () => {
        mounted -= 1;
      };
    }, []);
    if (failure !== null) throw failure.error;
    if (code === null) return fallback;
    return (
      <LazyFallback value={null}>
        <code.Component {...props} />
      </LazyFallback>
    );
  }
  // A failure is reported when the component is needed.
  return Object.assign(LazyComponent, { preload: () => void remember().catch(() => undefined) });
}
