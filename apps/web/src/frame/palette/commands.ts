import { useEffect } from 'react';
import { createStore } from '../../shared/store.ts';

/** An entry of the command palette. Pressing Enter runs the selected entry. */
export interface Command {
  readonly id: string;
  readonly text: string;
  /** Secondary text: what the command does or what it acts on. */
  readonly note?: string | undefined;
  /** Keyboard shortcut for this command. */
  readonly keys?: string | undefined;
  /** Reason why the command is disabled now; it is listed anyway. */
  readonly block?: string | null | undefined;
  readonly run: () => void;
}

/** Commands that mounted components have registered, keyed by the `area` name that they passed to `useCommands`. */
export const pageCommands = createStore<ReadonlyMap<string, readonly Command[]>>(new Map());

/** Registers commands in the palette while the component is mounted. `commands` must be memoised. */
export function useCommands(area: string, commands: readonly Command[]): void {
  useEffect(() => {
    pageCommands.set(new Map(pageCommands.get()).set(area, commands));
    return () => {
      const rest = new Map(pageCommands.get());
      rest.delete(area);
      pageCommands.set(rest);
    };
  }, [area, commands]);
}

const RECENT_MAX = 20;
let recent: readonly string[] = [];

export const recentCommands = {
  get: () => recent,
  used(id: string): void {
    recent = [id, ...recent.filter((each) => each !== id)].slice(0, RECENT_MAX);
  },
};
