import type { AttentionItem } from '@vivarium/contract';
import { TriangleAlert } from 'lucide-react';
import { useApplicationTexts } from '../../../shared/applications/en.ts';
import { useExplain, useTranslate } from '../../../shared/i18n/language.ts';
import { useStore } from '../../../shared/store.ts';
import { useNowMs } from '../../../shared/stores/clock.ts';
import { live } from '../../../shared/stores/live.ts';
import { Pane } from '../../../shared/ui/pane.tsx';
import css from './attention.module.css';
import { useAttentionTexts } from './en.ts';
import { NextStep } from './next-step.tsx';
import { sentencesOf } from './sentences.ts';
import { toneOf } from './troubles.ts';

/** Lists each problem with its cause, its consequence and the next step. Renders nothing if there are no problems. */
export function AttentionPane({ items }: { readonly items: readonly AttentionItem[] }) {
  const at = useAttentionTexts();
  if (items.length === 0) return null;
  return (
    <Pane title={at('title')} caption={items.length > 1 ? at('order') : null} className={css.pane}>
      <ul className={css.list}>
        {items.map((item) => (
          <Item key={keyOf(item)} item={item} />
        ))}
      </ul>
    </Pane>
  );
}

function Item({ item }: { readonly item: AttentionItem }) {
  const at = useAttentionTexts();
  const t = useTranslate();
  const roles = useApplicationTexts();
  const explain = useExplain();
  const skewMs = useStore(live, (now) => now.skewMs);
  const nowMs = useNowMs() + skewMs;
  const { title, text } = sentencesOf(item, { at, t, roles, explain, nowMs });
  return (
    <li data-tone={toneOf(item)}>
      <TriangleAlert size={15} strokeWidth={1.6} aria-hidden="true" />
      <strong>{title}</strong>
      <p>{text}</p>
      <NextStep item={item} />
    </li>
  );
}

function keyOf(item: AttentionItem): string {
  const about = 'path' in item ? item.path : 'alias' in item ? item.alias : 'root' in item ? item.root : '';
  const member = 'member' in item ? `${item.member}` : '';
  return [item.code, about, member, 'host' in item ? item.host : ''].join(' ');
}
