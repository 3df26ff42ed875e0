import { useLocation } from '@tanstack/react-router';
import type { EnsembleCard } from '@vivarium/contract';
import { Layers, Plus, Search } from 'lucide-react';
import { type MouseEvent, useState } from 'react';
import { levelOf, shortText } from '../../shared/ensembles/card-sentence.ts';
import { useEnsemblesTexts } from '../../shared/ensembles/en.ts';
import { Tag } from '../../shared/ensembles/tag.tsx';
import { needsAttention, useEnsembles, worstFirst } from '../../shared/ensembles/use-ensembles.ts';
import { currentEnsemble, isHome, pageAddress } from '../../shared/http/address.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { useCombobox } from '../../shared/ui/controls/use-combobox.ts';
import { ErrorNote } from '../../shared/ui/notes/fault-note.tsx';
import { StatusIcon } from '../../shared/ui/notes/status.tsx';
import { pageAt } from '../pages.ts';
import { openThere, samePage } from './same-page.ts';
import css from './switcher.module.css';

interface Row {
  readonly id: string;
  readonly address: string;
  readonly card: EnsembleCard | null;
}

/** Lists all ensembles, least healthy first. Each entry opens the current page in that ensemble. */
export function SwitcherList({ onClose }: { readonly onClose: () => void }) {
  const t = useTranslate();
  const tEnsembles = useEnsemblesTexts();
  const place = useLocation({ select: ({ pathname, search }) => ({ pathname, search }) });
  const { data, error } = useEnsembles();
  const [typed, setTyped] = useState('');
  const all = worstFirst(data?.ensembles ?? []);
  const current = all.find(({ name }) => name === currentEnsemble);
  const words = typed.toLowerCase().split(/\s+/).filter(Boolean);
  const matches = all.filter(({ name, title, tag, members }) => {
    const text = [name, title, tag, ...members.map((member) => member.name)].join(' ').toLowerCase();
    return words.every((word) => text.includes(word));
  });
  const rows: readonly Row[] = [
    ...(words.length === 0 ? [{ id: 'all', address: pageAddress('/'), card: null }] : []),
    ...matches.map((card) => ({ id: `c ${card.name}`, address: samePage(card.name, place), card })),
    ...(data?.canAdd === true && words.length === 0
      ? [{ id: 'add', address: pageAddress('/add'), card: null }]
      : []),
  ];
  const page = isHome ? undefined : pageAt(place);
  const open = ({ address, card }: Row, isNewTab: boolean) => {
    if (isNewTab) window.open(address, '_blank', 'noopener');
    else if (card === null) location.assign(address);
    else void openThere(card.name, address);
    onClose();
  };
  const box = useCombobox(rows, setTyped, (row, event) => open(row, event.ctrlKey || event.metaKey));
  const onClick = (row: Row) => (event: MouseEvent) => {
    // Leave clicks with a modifier key to the browser, which opens a new tab or window.
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    open(row, false);
  };
  const bad = all.filter(needsAttention).length;
  const nowMs = data?.nowMs ?? 0;
  return (
    <>
      <label className={css.find}>
        <Search size={15} />
        <input
          // biome-ignore lint/a11y/noAutofocus: the list was opened to choose from it.
          autoFocus
          {...box.input}
          aria-label={tEnsembles('find')}
          placeholder={tEnsembles('find')}
          value={typed}
        />
      </label>
      <ErrorNote error={error} />
      <div {...box.list} role="listbox" aria-label={tEnsembles('all')} className={css.rows}>
        {rows.map((row, index) => {
          const { card } = row;
          const before = rows[index - 1]?.card;
          const isFirst =
            card !== null &&
            (before === null || before === undefined || needsAttention(before) !== needsAttention(card));
          return (
            <div key={row.id} role="presentation">
              {isFirst ? (
                <span className={`label ${css.title}`}>
                  {tEnsembles(needsAttention(card) ? 'needAttention' : 'well')}
                </span>
              ) : null}
              <a
                {...box.option(index)}
                tabIndex={-1}
                href={row.address}
                className={css.row}
                data-here={!isHome && card !== null && card === current}
                onClick={onClick(row)}
                onPointerMove={() => box.setCursor(index)}
              >
                {card === null ? (
                  <>
                    {row.id === 'all' ? <Layers size={15} /> : <Plus size={15} />}
                    <span className={css.name}>{tEnsembles(row.id === 'all' ? 'all' : 'add')}</span>
                    {row.id === 'all' && bad > 0 ? (
                      <span className={css.note}>{tEnsembles('attentionCount', { n: bad })}</span>
                    ) : null}
                    {row.id === 'all' ? <span className={`mono ${css.end}`}>{all.length}</span> : null}
                  </>
                ) : (
                  <>
                    <StatusIcon level={levelOf(card)} />
                    <span className={css.name}>{card.title}</span>
                    <span
                      className={css.note}
                      data-state={!isHome && card === current ? undefined : card.state}
                      data-level={card.health?.state}
                    >
                      {!isHome && card === current ? tEnsembles('here') : shortText(card, nowMs, tEnsembles)}
                    </span>
                    {card.tag === null ? null : (
                      <span className={css.end}>
                        <Tag tag={card.tag} />
                      </span>
                    )}
                  </>
                )}
              </a>
            </div>
          );
        })}
        {matches.length > 0 || data === undefined ? null : (
          <p className={css.title}>{tEnsembles('noneFound')}</p>
        )}
      </div>
      <p className={`label ${css.foot}`}>
        <span>{page === undefined ? '' : tEnsembles('samePage', { page: t(page.name) })}</span>
        <span>{tEnsembles('keys')}</span>
      </p>
    </>
  );
}
