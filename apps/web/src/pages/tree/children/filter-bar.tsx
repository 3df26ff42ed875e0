import type { ChildFilter } from '@vivarium/contract';
import { X } from 'lucide-react';
import { type ReactNode, useEffect, useState } from 'react';
import { Button } from '../../../shared/ui/button.tsx';
import { SearchField } from '../../../shared/ui/field.tsx';
import type { TreeSearch } from '../../../shared/url/tree-search.ts';
import { usePlace } from '../../../shared/url/use-place.ts';
import css from './children.module.css';
import { useChildrenTexts } from './en.ts';

/** Pause after the last key before the server filters, ms. */
const TYPING_MS = 150;
const OFFERED_DAYS = ['1', '7', '30', '90', '365'];

export function filterOf({ has, childless, days, kind }: TreeSearch): ChildFilter {
  return {
    ...(has && { text: has }),
    ...(childless && { childless: 'true' as const }),
    ...(days && { days }),
    ...(kind && { kind }),
  };
}

/** The filters of the table, which are kept in the URL. `children` stand at the end of the bar. */
export function FilterBar({
  isShort,
  children,
}: {
  readonly isShort: boolean;
  readonly children: ReactNode;
}) {
  const t = useChildrenTexts();
  const { search, go } = usePlace();
  const offers: { key: 'childless' | 'days' | 'kind'; value: string; text: string }[] = [
    { key: 'childless', value: '1', text: t('filter.childless') },
    ...[...new Set([...OFFERED_DAYS, search.days ?? '30'])].map((value) => ({
      key: 'days' as const,
      value,
      text: t('filter.days', { n: Number(value) }),
    })),
    { key: 'kind', value: 'ephemeral', text: t('filter.ephemeral') },
    { key: 'kind', value: 'persistent', text: t('filter.persistent') },
  ];
  const isSet = ({ key, value }: (typeof offers)[number]): boolean => search[key] === value;
  const add = (text: string): void => {
    const offer = offers.find((each) => each.text === text);
    if (offer !== undefined) void go({ [offer.key]: offer.value }, true);
  };
  return (
    <div className={css.filters} data-short={isShort}>
      <TextFilter text={search.has ?? ''} onText={(has) => void go({ has }, true)} />
      {offers.filter(isSet).map(({ key, text }) => (
        <Button
          key={key}
          className={css.chip}
          aria-label={t('filter.remove', { text })}
          onClick={() => void go({ [key]: undefined }, true)}
        >
          {text}
          <X size={12} aria-hidden="true" />
        </Button>
      ))}
      <select aria-label={t('filter.add')} value="" onChange={(event) => add(event.target.value)}>
        <option value="">{t('filter.add')}</option>
        {offers.map((offer) => isSet(offer) || <option key={offer.text}>{offer.text}</option>)}
      </select>
      <span className={css.count}>{children}</span>
    </div>
  );
}

function TextFilter({ text, onText }: { readonly text: string; readonly onText: (text: string) => void }) {
  const t = useChildrenTexts();
  // Null once the URL has what was typed, so that Back and "Clear filters" reach the field.
  const [typed, setTyped] = useState<string | null>(null);
  if (typed === text) setTyped(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: only typing restarts the pause.
  useEffect(() => {
    if (typed === null) return;
    const timer = setTimeout(() => onText(typed), TYPING_MS);
    return () => clearTimeout(timer);
  }, [typed]);
  return (
    <SearchField
      label={t('filter.label')}
      placeholder={t('filter.text')}
      title={t('filter.hint')}
      maxLength={1_000}
      value={typed ?? text}
      onText={setTyped}
    />
  );
}
