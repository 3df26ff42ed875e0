import { Link, useSearch } from '@tanstack/react-router';
import { useRef } from 'react';
import { applicationText } from '../../shared/applications/application-text.ts';
import { useApplicationTexts } from '../../shared/applications/en.ts';
import { useEnsembles, useHours } from '../../shared/ensembles/use-ensembles.ts';
import { useNowMs } from '../../shared/stores/clock.ts';
import banner from '../../shared/ui/banner.module.css';
import { useListKeys } from '../../shared/ui/list-keys.ts';
import { Pane } from '../../shared/ui/pane.tsx';
import { useListTexts } from './en.ts';
import { EnsembleRow } from './ensemble-row.tsx';
import css from './ensembles.module.css';
import { FilterBar } from './filter-bar.tsx';
import { useHeldOrder } from './held-order.ts';
import { filtered } from './list-filter.ts';
import { ListHeading } from './list-heading.tsx';
import { ServerLost } from './server-lost.tsx';

/** With at least this many ensembles, healthy ones get compact rows. */
const MANY = 21;

/** All ensembles in one grid, worst first. */
export function EnsemblesPage() {
  const lt = useListTexts();
  const ut = useApplicationTexts();
  const search = useSearch({ from: '/' });
  const query = useEnsembles();
  const hours = useHours();
  const clockMs = useNowMs();
  const scroll = useRef<HTMLDivElement>(null);
  const input = useRef<HTMLInputElement>(null);
  useListKeys(input, scroll);
  const { data: list, dataUpdatedAt, isError } = query;
  // Freeze all durations while the list cannot be fetched, because the current state is unknown.
  const nowMs = (list?.nowMs ?? 0) + Math.max(0, isError ? 0 : clockMs - dataUpdatedAt);
  const order = useHeldOrder(list?.ensembles ?? []);
  const nameOf = (use: string) => applicationText(`kind.${use}`, ut);
  const shown = filtered(order.cards, search, nameOf);
  return (
    <div className={css.page}>
      {isError ? <ServerLost query={query} /> : null}
      {typeof list?.configFault === 'string' ? (
        <div className={banner.banner}>
          <p role="alert" className={banner.line}>
            <strong>{lt('badConfig')}</strong> <span className="mono">{list.configFault}</span>
          </p>
        </div>
      ) : null}
      <ListHeading list={list} nowMs={nowMs} />
      {order.cards.length < 2 ? null : (
        <FilterBar cards={order.cards} search={search} nameOf={nameOf} input={input} />
      )}
      <Pane
        title={lt('list')}
        className={css.list}
        head={
          order.newAbove === 0 ? null : (
            <button
              type="button"
              className={css.newAbove}
              onClick={() => {
                order.release();
                scroll.current?.scrollTo({ top: 0 });
              }}
            >
              {lt('newAbove', { n: order.newAbove })}
            </button>
          )
        }
      >
        {/* biome-ignore lint/a11y/noStaticElementInteractions: only holds the order of the rows. */}
        <div
          ref={scroll}
          className={css.scroll}
          data-many={order.cards.length >= MANY}
          onPointerEnter={order.hold}
          onPointerLeave={order.release}
          onFocus={order.hold}
          onBlur={order.release}
        >
          <ListHead />
          <ul>
            {shown.map((card) => (
              <EnsembleRow
                key={card.name}
                card={card}
                nowMs={nowMs}
                hour={hours?.hours[card.name]}
                hourToMs={hours?.toMs ?? nowMs}
              />
            ))}
          </ul>
          {shown.length > 0 || list === undefined ? null : (
            <p className={css.none}>
              {list.ensembles.length > 0 ? (
                <>
                  {lt('none')} <Link to="/">{lt('clear')}</Link>
                </>
              ) : (
                lt(list.canAdd ? 'emptyOwn' : 'emptyTeam')
              )}
            </p>
          )}
        </div>
      </Pane>
    </div>
  );
}

function ListHead() {
  const lt = useListTexts();
  return (
    <div className={`label ${css.row} ${css.cols}`} aria-hidden="true">
      <span />
      <span>{lt('name')}</span>
      <span>{lt('tag')}</span>
      <span>{lt('state')}</span>
      <span>{lt('for')}</span>
      <span>{lt('members')}</span>
      <span className={css.leader}>{lt('leader')}</span>
      <span className={css.lag}>{lt('lag')}</span>
      <span className={css.rate}>{lt('writes')}</span>
      <span className={css.chart}>{lt('hour')}</span>
      <span className={css.alerts}>{lt('alerts')}</span>
    </div>
  );
}
