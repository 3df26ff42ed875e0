import type { DemoView } from '@vivarium/contract';
import { DEMO_ACTORS } from '@vivarium/contract';
import { useEffect } from 'react';
import { createStore, useStore } from '../store.ts';
import { useCan } from '../stores/capabilities.ts';
import { changes } from '../stores/changes.ts';
import { say } from '../ui/toast.ts';
import { faultOf } from '../wire/fault.ts';
import { demoApi } from './demo-api.ts';

export interface DemoState {
  readonly view: DemoView | null;
  /** Whether any demo client has run since the page was opened. If so, the demo menu stays after all clients stop. */
  readonly wasSeen: boolean;
}

export const demo = createStore<DemoState>({ view: null, wasSeen: false });

function take(view: DemoView): void {
  // The stream delays updates, so a state from before a command can arrive after the response to that command.
  if ((view.asOfMs ?? 0) < (demo.get().view?.asOfMs ?? 0)) return;
  const isRunning = view.actors.some(({ state }) => state !== 'off');
  demo.set({ view, wasSeen: demo.get().wasSeen || isRunning });
}

/** Keeps the state of the demo up to date. Called by only one component, in `frame/demo/demo-button.tsx`. */
export function useDemoFeed(): void {
  const hasDemo = useCan('sandbox');
  useEffect(() => {
    if (!hasDemo) return;
    const read = () => void demoApi.view().then(take, () => undefined);
    read();
    const stops = [changes.on('demo', (change) => take(change.demo)), changes.onMissed(read)];
    return () => {
      for (const stop of stops) stop();
    };
  }, [hasDemo]);
}

/** Returns the state of the demo; null if no demo client has run since the page was opened. */
export function usePresentDemo(): DemoView | null {
  return useStore(demo, ({ view, wasSeen }) => (view?.isAvailable === true && wasSeen ? view : null));
}

/** Returns true if this ensemble supports the demo, but no demo client has run since the page was opened. */
export function useIsDemoAbsent(): boolean {
  return useStore(demo, ({ view, wasSeen }) => view?.isAvailable === true && !wasSeen);
}

/** Sends a demo request and shows any error as a toast. Returns whether it succeeded. */
export async function order(what: () => Promise<DemoView>): Promise<boolean> {
  try {
    take(await what());
    return true;
  } catch (error) {
    const { code, meaning } = faultOf(error);
    say(`${code}: ${meaning}`);
    return false;
  }
}

export const pauseDemo = (isPaused: boolean) => order(() => demoApi.pause({ isPaused }));

/** Starts all demo clients. */
export async function startDemo(): Promise<void> {
  for (const actor of DEMO_ACTORS) {
    if (!(await order(() => demoApi.switch({ actor, client: null, isOn: true })))) return;
  }
}
