import { safeLocalStorage } from '../shared/browser-storage.ts';
import { createStore, useStore } from '../shared/store.ts';

export const THEMES = ['system', 'light', 'dark'] as const;
export type Theme = (typeof THEMES)[number];

const chosen = document.documentElement.dataset.theme;
const theme = createStore<Theme>(chosen === 'light' || chosen === 'dark' ? chosen : 'system');

/** Returns the theme that the user chose, falling back to the system theme. */
export function useTheme(): Theme {
  return useStore(theme, (state) => state);
}

export function chooseTheme(next: Theme): void {
  theme.set(next);
  if (next === 'system') delete document.documentElement.dataset.theme;
  else document.documentElement.dataset.theme = next;
  if (next === 'system') safeLocalStorage.remove('vivarium.theme');
  else safeLocalStorage.set('vivarium.theme', next);
}
