import { safeLocalStorage } from '../shared/browser-storage.ts';
import { basePath, currentEnsemble } from '../shared/http/address.ts';
import { createStore, useStore } from '../shared/store.ts';

const STORED = 'vivarium.notifications';

/** Whether the browser shows a notification when the leader changes or the quorum is lost. */
const wanted = createStore(safeLocalStorage.get(STORED) === 'true' && isAllowed());

/** Whether the browser offers notifications, which needs HTTPS or localhost. Mobile browsers may still refuse them. */
export const canNotify = typeof Notification !== 'undefined' && globalThis.isSecureContext;

export function useNotifications(): boolean {
  return useStore(wanted, (state) => state);
}

/** Switches notifications on or off. The browser asks the user first. Returns false if the user has refused them. */
export async function switchNotifications(on: boolean): Promise<boolean> {
  const isGranted = !on || (await Notification.requestPermission()) === 'granted';
  wanted.set(on && isGranted);
  safeLocalStorage.set(STORED, String(on && isGranted));
  return isGranted;
}

/**
 * Shows a notification if the user has enabled them.
 * @param event the same in all tabs, and different for each event: a notification silently replaces one with its tag
 */
export function notify(event: string, title: string, body: string): void {
  if (!wanted.get() || !isAllowed()) return;
  try {
    const note = new Notification(title, {
      body,
      tag: `vivarium ${location.host} ${currentEnsemble} ${event}`,
      icon: `${basePath}favicon.svg`,
    });
    note.onclick = () => window.focus();
  } catch {
    // Android browsers define `Notification`, but its constructor throws.
  }
}

function isAllowed(): boolean {
  return typeof Notification !== 'undefined' && Notification.permission === 'granted';
}
