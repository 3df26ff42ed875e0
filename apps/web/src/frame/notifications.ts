import { lastingStorage } from '../shared/browser-storage.ts';
import { createStore, useStore } from '../shared/store.ts';
import { base, here } from '../shared/wire/address.ts';

const STORED = 'vivarium.notifications';

/** Whether the browser shows a notification when the leader changes or the quorum is lost. */
const wanted = createStore(lastingStorage.get(STORED) === 'true' && isAllowed());

/** Whether the browser has the Notification API. Mobile browsers may still refuse to let a page use it. */
export const canNotify = typeof Notification !== 'undefined';

export function useNotifications(): boolean {
  return useStore(wanted, (now) => now);
}

/** Switches notifications on or off. The browser asks the user first. Returns false if the user has refused them. */
export async function switchNotifications(on: boolean): Promise<boolean> {
  const isGranted = !on || (await Notification.requestPermission()) === 'granted';
  wanted.set(on && isGranted);
  lastingStorage.set(STORED, String(on && isGranted));
  return isGranted;
}

/** Shows a notification if the user has enabled them. It appears only once, even if several tabs are open. */
export function notify(title: string, body: string): void {
  if (!wanted.get() || !isAllowed()) return;
  try {
    const note = new Notification(title, {
      body,
      tag: `vivarium ${location.host} ${here}`,
      icon: `${base}favicon.svg`,
    });
    note.onclick = () => window.focus();
  } catch {
    // Android browsers define `Notification`, but its constructor throws.
  }
}

function isAllowed(): boolean {
  return typeof Notification !== 'undefined' && Notification.permission === 'granted';
}
