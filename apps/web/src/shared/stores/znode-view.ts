import type { Change } from '@vivarium/contract';
import { useEffect, useLayoutEffect, useRef, useState } from 'react';
import { createStore } from '../store.ts';
import { changeEmitter } from './changes.ts';
import { ReloadQueue } from './reload-queue.ts';

export type ZnodeChangeMessage = Extract<Change, { kind: 'znode' }>;

/** The znodes that a view shows, most important first. The fields are those of the stream's `look` message. */
export interface VisibleZnodes {
  /** The znode whose whole value is shown. */
  readonly focus?: string;
  readonly stats?: readonly string[];
  readonly values?: readonly string[];
  readonly lists?: readonly string[];
  readonly open?: readonly string[];
}

export interface ViewHandlers {
  /** Receives the changes of the znodes that any view shows. */
  readonly onChange?: (change: ZnodeChangeMessage) => void;
  /** Called if changes may have been missed. Default: `reload()`. */
  readonly onMissed?: () => void;
  /** Reads one part of the view again; see `ReloadQueue`. */
  readonly read?: (part: string, signal: AbortSignal) => Promise<unknown>;
  readonly pauseMs?: number;
}

/** The znodes that each view currently shows. `StreamSession` reports them to the server. */
export const shownByView = createStore<ReadonlyMap<ZnodeView, VisibleZnodes>>(new Map());

/**
 * Keeps a view of znodes current. The view says what it shows. The stream then sends the present state of those znodes
 * and each change, and what the stream does not carry is read with `reload`.
 */
export class ZnodeView {
  readonly #handlers: () => ViewHandlers;
  readonly #queues = new Map<string, ReloadQueue>();
  #unsubscribe: (() => void)[] = [];

  constructor(handlers: () => ViewHandlers) {
    this.#handlers = handlers;
  }

  show(shown: VisibleZnodes): void {
    const before = shownByView.get().get(this);
    if (before === undefined)
      this.#unsubscribe = [
        changeEmitter.on('znode', (change) => this.#handlers().onChange?.(change)),
        changeEmitter.onMissed(() => this.restart()),
      ];
    if (JSON.stringify(before) !== JSON.stringify(shown))
      shownByView.set(new Map(shownByView.get()).set(this, shown));
  }

  hide(): void {
    for (const end of this.#unsubscribe.splice(0)) end();
    this.#endReads();
    shownByView.set(new Map([...shownByView.get()].filter(([view]) => view !== this)));
  }

  /** Reads a part of the view, or its only one. Resolves when the result is at least as new as this call. */
  reload(part = ''): Promise<void> {
    const queue =
      this.#queues.get(part) ??
      new ReloadQueue(async (signal) => this.#handlers().read?.(part, signal), this.#handlers().pauseMs ?? 0);
    this.#queues.set(part, queue);
    return queue.request();
  }

  /** Reads everything again, without waiting for earlier reads: those of a lost connection may hang. */
  restart(): void {
    this.#endReads();
    const { onMissed = () => void this.reload() } = this.#handlers();
    onMissed();
  }

  #endReads(): void {
    for (const queue of this.#queues.values()) queue.end();
    this.#queues.clear();
  }
}

/** Keeps the znodes of a component current while it is mounted. */
export function useZnodeView(shown: VisibleZnodes, handlers: ViewHandlers): ZnodeView {
  const latest = useRef(handlers);
  const [view] = useState(() => new ZnodeView(() => latest.current));
  useLayoutEffect(() => {
    latest.current = handlers;
  });
  useEffect(() => view.show(shown));
  useEffect(() => () => view.hide(), [view]);
  return view;
}
