import type { AttentionItem } from '@vivarium/contract';
import { useMemo } from 'react';
import { useApplicationTexts } from '../../shared/applications/en.ts';
import { useExplain, useLanguage, useTranslate } from '../../shared/i18n/language.ts';
import { live } from '../../shared/stores/live.ts';
import { useAttentionTexts } from './attention/en.ts';
import { troublesOf } from './attention/troubles.ts';
import type { Trouble } from './trouble.ts';

/**
 * Returns the problems among `items` that concern an application that uses ZooKeeper, such as Kafka. The result is
 * memoised until `items` or the language changes.
 */
export function useTroubles(items: readonly AttentionItem[]): readonly Trouble[] {
  const at = useAttentionTexts();
  const t = useTranslate();
  const roles = useApplicationTexts();
  const explain = useExplain();
  const language = useLanguage();
  // biome-ignore lint/correctness/useExhaustiveDependencies: the texts change only with the language.
  return useMemo(
    () => troublesOf(items, { at, t, roles, explain, nowMs: Date.now() + live.get().skewMs }),
    [items, language],
  );
}
