import { Link, useSearch } from '@tanstack/react-router';
import type { EnsembleCard } from '@vivarium/contract';
import { useRef, useState } from 'react';
import { useSavedConnections } from '../../shared/connection/use-saved.ts';
import { ConnectLink } from '../../shared/ensembles/connect-link.tsx';
import { needsAttention, useEnsembles, worstFirst } from '../../shared/ensembles/use-ensembles.ts';
import { GuardWarnings } from '../../shared/guard/guard-warnings.tsx';
import { useLanguage } from '../../shared/i18n/language.ts';
import { useNowMs } from '../../shared/stores/clock.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { useListKeys } from '../../shared/ui/keyboard/list-keys.ts';
import { EmptyState } from '../../shared/ui/layout/empty-state.tsx';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { ManualLink } from '../../shared/ui/links/manual-link.tsx';
import type { MenuItem } from '../../shared/ui/overlays/menu.tsx';
import { Table } from '../../shared/ui/table/table.tsx';
import { AddedList } from './added-list.tsx';
import { useListTexts } from './en.ts';
import { addressOf, useEnsembleColumns } from './ensemble-columns.tsx';
import css from './ensembles.module.css';
import { FilterBar } from './filter-bar.tsx';
import { filtered } from './list-filter.ts';
import { ListHeading } from './list-heading.tsx';
import { ServerLost } from './server-lost.tsx';
import { useSavedActions } from './use-saved-actions.tsx';

/** All ensembles in one table, worst first. */
export function EnsemblesPage() {
  const t = useListTexts();
  const language = useLanguage();
  const search = useSearch({ from: '/' });
  const query = useEnsembles();
  const clockMs = useNowMs();
  const scroll = useRef<HTMLDivElement>(null);
  const input = useRef<HTMLInputElement>(null);
  useListKeys(scroll, input);
  const { data: list, dataUpdatedAt, isError } = query;
  // Freeze all durations while the list cannot be fetched, because the current state is unknown.
  const nowMs = (list?.nowMs ?? 0) + Math.max(0, isError ? 0 : clockMs - dataUpdatedAt);
  const cards = worstFirst(list?.ensembles ?? []);
  const columns = useEnsembleColumns(cards, nowMs);
  // The table holds its order under the pointer, so announce the problems that began after the pointer entered.
  const bad = cards.filter(needsAttention).map(({ name }) => name);
  const [badBefore, setBadBefore] = useState<readonly string[] | null>(null);
  const newAbove = bad.filter((name) => badBefore?.includes(name) === false).length;
  const nameOf = (use: string) => list?.kinds[use]?.[language] ?? use;
  const shown = filtered(cards, search, nameOf);
  const { connections = [] } = useSavedConnections();
  const actions = useSavedActions();
  const open = (card: EnsembleCard): void => location.assign(addressOf(card));
  const menu = (card: EnsembleCard): readonly MenuItem[] => [
    { id: 'open', text: t('open'), run: () => open(card) },
    ...connections.filter(({ name }) => name === card.name).flatMap(actions.of),
  ];
  return (
    <>
      {isError ? <ServerLost query={query} /> : null}
      {list === undefined ? null : <GuardWarnings of={list} />}
      <ListHeading list={list} nowMs={nowMs} />
      <div className={`column ${css.page}`}>
        {cards.length < 2 ? null : <FilterBar cards={cards} search={search} nameOf={nameOf} input={input} />}
        <Pane title={t('list')} head={null}>
          {actions.feedback}
          <div
            ref={scroll}
            className={css.scroll}
            onPointerEnter={() => setBadBefore(bad)}
            onPointerLeave={() => setBadBefore(null)}
          >
            {newAbove === 0 ? null : (
              <Button
                variant="danger"
                className={css.newAbove}
                onClick={() => {
                  setBadBefore(bad);
                  scroll.current?.querySelector('table')?.scrollIntoView();
                }}
              >
                {t('newAbove', { n: newAbove })}
              </Button>
            )}
            <Table
              label={t('list')}
              rows={list && shown}
              columns={columns}
              rowKey={({ name }) => name}
              isStacked
              rowData={({ name, state, health }) => ({
                'data-testid': `ensemble-${name}`,
                'data-state': state,
                'data-level': health?.state,
              })}
              onOpen={open}
              menu={connections.length > 0 ? menu : undefined}
              className={css.table}
              empty={
                cards.length > 0 ? (
                  <p>
                    {t('none')} <Link to="/">{t('clear')}</Link>
                  </p>
                ) : (
                  <EmptyState title={t('head.none')} action={list?.canAdd ? <ConnectLink /> : null}>
                    {t(list?.canAdd ? 'emptyOwn' : 'emptyTeam')}
                    <ManualLink topic="ensembles" />
                  </EmptyState>
                )
              }
            />
          </div>
        </Pane>
        <AddedList className={css.saved} except={cards.map(({ name }) => name)} />
      </div>
    </>
  );
}
