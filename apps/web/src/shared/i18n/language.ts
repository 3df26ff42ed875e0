import type { Fault, FaultText } from '@vivarium/contract';
import { englishReason, type Reason, type ReasonTexts, textOf } from '@vivarium/timeline';
import { safeLocalStorage } from '../browser-storage.ts';
import { createStore, useStore } from '../store.ts';
import { en } from './en.ts';
import { type Fill, type Message, translate } from './message.ts';

export type UiLanguage = 'en' | 'zh';
export type MessageKey = keyof typeof en;
export type Translate = (key: MessageKey, fill?: Fill) => string;

interface Locale {
  readonly language: UiLanguage;
  readonly messages: Record<MessageKey, Message>;
  /** Translated error texts; null for English, because the server sends English texts with each error. */
  readonly faults: ((fault: Fault) => FaultText) | null;
  /** Translated failure reasons. Null for English. */
  readonly reasons: ReasonTexts | null;
}

const english: Locale = { language: 'en', messages: en, faults: null, reasons: null };
const locale = createStore<Locale>(english);

// In `npm run dev`, loading an edited catalogue changes the texts in place (dev/hot-texts.ts). Render them again.
import.meta.hot?.on('texts-edited', async (url: string) => {
  await import(/* @vite-ignore */ url);
  locale.set({ ...locale.get() });
});

/** Loaders of Chinese texts. Each page or component registers its loader when its code is loaded. */
const areas = new Set<() => Promise<unknown>>();
const loadAreas = (): Promise<unknown> => Promise.all([...areas].map((load) => load()));

export function registerArea(loadZh: () => Promise<unknown>): void {
  areas.add(loadZh);
  // Start loading at once, so that the page or component does not suspend when it is first shown.
  if (locale.get().language === 'zh') void loadZh().catch(() => {});
}

/**
 * Awaits a lazily imported module and, if the language is Chinese, its translations, so that the component does not
 * suspend after it is shown.
 */
export async function withWords<T>(code: Promise<T>): Promise<T> {
  const loaded = await code;
  if (locale.get().language === 'zh') await loadAreas();
  return loaded;
}

let chosen: UiLanguage = 'en';

/** Switches the language. All Chinese texts are loaded before the switch, so that nothing flickers. */
export async function switchLanguage(language: UiLanguage, remember: boolean): Promise<void> {
  chosen = language;
  // Store the choice first, so that it survives a reload while the texts are loading.
  if (remember) safeLocalStorage.set('vivarium.language', language);
  if (language === 'zh') {
    const [{ zh }, { zhFaultText }, { zhReasons }] = await Promise.all([
      import('./zh.ts'),
      import('./zh-faults.ts'),
      import('./zh-timeline.ts'),
      loadAreas(),
    ]);
    // The code of a page may have arrived meanwhile.
    await loadAreas();
    if (chosen !== language) return;
    locale.set({ language, messages: zh, faults: zhFaultText, reasons: zhReasons });
  } else locale.set(english);
  document.documentElement.lang = language === 'zh' ? 'zh-CN' : 'en';
}

/** The language that `theme.js` set before the first paint. */
export function languageAtStart(): UiLanguage {
  return document.documentElement.lang.startsWith('zh') ? 'zh' : 'en';
}

export function useLanguage(): UiLanguage {
  return useStore(locale, (state) => state).language;
}

export function useTranslate(): Translate {
  const { messages } = useStore(locale, (state) => state);
  return translate(messages);
}

/** Like `useTranslate`, for code that runs on an event. */
export function currentTranslate(): Translate {
  return translate(locale.get().messages);
}

/** Returns a function that translates an API error. It falls back to the server's English texts for unknown codes. */
export function useFaultText(): (fault: Fault) => FaultText {
  const t = useTranslate();
  const faults = useStore(locale, (state) => state.faults);
  return (fault) => {
    const text = faults?.(fault) ?? fault;
    const lacksUnlock = fault.code === 'LOCKED' && fault.details?.right === 'unlock';
    return lacksUnlock ? { meaning: text.meaning, next: t('fault.withoutUnlock') } : text;
  };
}

export type Explain = (reason: Reason) => string;

/** Returns a function that translates a failure reason. */
export function useExplainReason(): Explain {
  const texts = useStore(locale, (state) => state.reasons);
  return (reason) => (texts === null ? englishReason(reason) : textOf(texts, reason));
}
