import { type UseMutationOptions, useQuery } from '@tanstack/react-query';
import type { DemoView } from '@vivarium/contract';
import { DEMO_ACTORS } from '@vivarium/contract';
import { useCallback, useEffect } from 'react';
import { demoQuery, pauseDemoMutation, removeDemoMutation, switchDemoMutation } from '../api/demo.ts';
import { useSubmit } from '../api/use-submit.ts';
import { faultOf } from '../http/fault.ts';
import { createStore, useStore } from '../store.ts';
import { useCapability } from '../stores/capabilities.ts';
import { useFollowedQuery } from '../stores/followed-query.ts';
import { showToast } from '../ui/overlays/toast.ts';

export interface DemoState {
  readonly view: DemoView | null;
  /** Whether any demo client has run since the page was opened. If so, the demo menu stays after all clients stop. */
  readonly wasSeen: boolean;
}

export const demo = createStore<DemoState>({ view: null, wasSeen: false });

/** Stores a state of the demo, unless a newer one is known. */
export function noteDemo(view: DemoView): void {
  // The stream delays updates, so a state from before a command can arrive after the response to that command.
  if ((view.asOfMs ?? 0) < (demo.get().view?.asOfMs ?? 0)) return;
  const isRunning = view.actors.some(({ state }) => state !== 'off');
  demo.set({ view, wasSeen: demo.get().wasSeen || isRunning });
}

/** Keeps the state of the demo up to date. It is a component, so that a change does not render the whole frame. */
export function DemoFeed(): null {
  const { data } = useQuery({ ...demoQuery, enabled: useCapability('sandbox') });
  useFollowedQuery(demoQuery, { update: (change) => (change.kind === 'demo' ? change.demo : undefined) });
  useEffect(() => data && noteDemo(data), [data]);
  return null;
}

/** Returns the state of the demo; null if no demo client has run since the page was opened. */
export function presentDemoOf({ view, wasSeen }: DemoState): DemoView | null {
  return view?.isAvailable === true && wasSeen ? view : null;
}

export const usePresentDemo = (): DemoView | null => useStore(demo, presentDemoOf);

/** Returns the roots of the applications that the demo imitates. Other changes of the demo cause no render. */
export function useSimulatedRoots(): readonly string[] {
  return useStore(demo, ({ view, wasSeen }) =>
    (view?.actors ?? []).flatMap(({ isSimulated, roots }) => (wasSeen && isSimulated ? roots : [])).join(),
  ).split(',');
}

/** Returns true if this ensemble supports the demo, but no demo client has run since the page was opened. */
export function useIsDemoAbsent(): boolean {
  return useStore(demo, ({ view, wasSeen }) => view?.isAvailable === true && !wasSeen);
}

/** Returns a function that sends a demo request and shows any error as a toast. */
function useDemoSubmit<Variables>(mutation: UseMutationOptions<DemoView, Error, Variables>) {
  const onError = (error: Error): void => {
    const { code, meaning } = faultOf(error);
    showToast(`${code}: ${meaning}`);
  };
  return useSubmit({ ...mutation, onSuccess: noteDemo, onError }, { isConcurrent: true }).submit;
}

export const useSwitchDemo = () => useDemoSubmit(switchDemoMutation);
export const usePauseDemo = () => useDemoSubmit(pauseDemoMutation);
export const useRemoveDemo = () => useDemoSubmit(removeDemoMutation);

/** Returns a function that starts all demo clients. */
export function useStartDemo(): () => Promise<void> {
  const switchDemo = useSwitchDemo();
  return useCallback(async () => {
    for (const actor of DEMO_ACTORS) if (!(await switchDemo({ actor, client: null, isOn: true }))) return;
  }, [switchDemo]);
}
