import { createStore } from '../../store.ts';

/** An action that is offered while the message is shown. */
export interface ToastAction {
  readonly text: string;
  readonly run: () => void;
  /** Keeps the offer beside later messages, because it is the only way to recover the user's input. */
  readonly isPinned?: boolean;
}

export interface Toast {
  readonly text: string;
  readonly action: ToastAction | null;
  readonly variant?: 'done' | 'error';
  /** The znode that caused the error. Tables mark its row. */
  readonly path?: string | undefined;
}

const SAID_MS = 6_000;

/** The message at the foot of the page. A new one replaces the old one. */
export const toast = createStore<Toast | null>(null);

/** Replaced messages whose action is still offered, oldest first. */
export const pinnedToasts = createStore<readonly Toast[]>([]);

function displayToast(next: Toast): void {
  const previous = toast.get();
  if (previous?.action?.isPinned) pinnedToasts.set([...pinnedToasts.get(), previous]);
  toast.set(next);
}

export function dismissToast(message: Toast | null): void {
  if (toast.get() === message) toast.set(null);
  else if (message?.action?.isPinned) pinnedToasts.set(pinnedToasts.get().filter((each) => each !== message));
}

function displayBriefly(message: Toast, forMs: number): void {
  displayToast(message);
  setTimeout(() => dismissToast(message), forMs);
}

/** Shows a message for `forMs`. */
export function showToast(text: string, action: ToastAction | null = null, forMs = SAID_MS): void {
  displayBriefly({ text, action }, forMs);
}

/** Like `showToast`, for an action that has succeeded in full. */
export function showDoneToast(text: string, action: ToastAction | null = null, forMs = SAID_MS): void {
  displayBriefly({ text, action, variant: 'done' }, forMs);
}

/** Shows a failure until it is closed or replaced. */
export function showErrorToast(text: string, path?: string, action: ToastAction | null = null): void {
  displayToast({ text, action, variant: 'error', path });
}
