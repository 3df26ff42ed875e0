import type { ChildFilter } from '@vivarium/contract';
import { ListFilter, X } from 'lucide-react';
import { useEffect, useState } from 'react';
import { Button } from '../../../shared/ui/controls/button.tsx';
import { SearchField } from '../../../shared/ui/controls/field.tsx';
import { getTypingDelay } from '../../../shared/ui/keyboard/typing-delay.ts';
import { Menu } from '../../../shared/ui/overlays/menu.tsx';
import type { TreeSearch } from '../../../shared/url/tree-search.ts';
import { useTreeParams } from '../../../shared/url/use-tree-params.ts';
import css from './children.module.css';
import { useChildrenTexts } from './en.ts';

/** Pause after the last key before the server filters, ms. */
const TYPING_MS = 150;
const FURTHER_COLUMNS = ['size', 'children', 'created', 'owner'] as const;
const OFFERED_DAYS = ['1', '7', '30', '90', '365'];

export function filterOf({ has, childless, days, kind }: TreeSearch): ChildFilter {
  return {
    ...(has && { text: has }),
    ...(childless && { childless: 'true' as const }),
    ...(days && { days }),
    ...(kind && { kind }),
  };
}

/** The filters and the further columns of the table, which are kept in the URL. */
export function FilterBar() {
  const t = useChildrenTexts();
  const { search, go } = useTreeParams();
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
  const shown = search.columns?.split(',') ?? [];
  const filters = offers.map((offer) => ({
    id: offer.text,
    text: offer.text,
    isChecked: isSet(offer),
    run: () => void go({ [offer.key]: isSet(offer) ? undefined : offer.value }, true),
  }));
  const columns = FURTHER_COLUMNS.map((id) => ({
    id,
    group: 'columns',
    text: t('column.show', { name: t(`column.${id}`) }),
    isChecked: shown.includes(id),
    run: () =>
      void go(
        { columns: FURTHER_COLUMNS.filter((each) => shown.includes(each) !== (each === id)).join() },
        true,
      ),
  }));
  return (
    <div className={`row ${css.filters}`}>
      {offers.filter(isSet).map(({ key, text }) => (
        <Button
          key={key}
          aria-label={t('filter.remove', { text })}
          onClick={() => void go({ [key]: undefined }, true)}
        >
          {text}
          <X size={12} aria-hidden="true" />
        </Button>
      ))}
      <TextFilter text={search.has ?? ''} onText={(has) => void go({ has }, true)} />
      <Menu
        variant="quiet"
        label={t('filter.add')}
        face={<ListFilter size={15} />}
        items={[...filters, ...columns]}
      />
    </div>
  );
}

interface TextFilterProps {
  readonly text: string;
  readonly onText: (text: string) => void;
  readonly label?: string;
  readonly hint?: string;
}

export function TextFilter({ text, onText, label, hint }: TextFilterProps) {
  const t = useChildrenTexts();
  // Null once the URL has what was typed, so that Back and "Clear filters" reach the field.
  const [typed, setTyped] = useState<string | null>(null);
  if (typed === text) setTyped(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: only typing restarts the pause.
  useEffect(() => {
    if (typed === null) return;
    const timer = setTimeout(() => onText(typed), getTypingDelay(TYPING_MS));
    return () => clearTimeout(timer);
  }, [typed]);
  return (
    <SearchField
      label={label ?? t('filter.label')}
      placeholder={t('filter.text')}
      title={hint ?? t('filter.hint')}
      maxLength={1_000}
      value={typed ?? text}
      onText={setTyped}
    />
  );
}
