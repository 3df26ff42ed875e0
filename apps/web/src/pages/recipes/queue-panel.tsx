import type { QueueFacts, QueueItem } from '@vivarium/contract';
import type { ReactNode } from 'react';
import { formatCount } from '../../shared/i18n/format.ts';
import { spanText } from '../../shared/i18n/span-text.ts';
import { escapeInvisible } from '../../shared/path.ts';
import { recipeName } from '../../shared/recipes/recipe-name.ts';
import { Fact, Figures } from '../../shared/ui/layout/facts.tsx';
import { SessionName } from '../../shared/ui/links/links.tsx';
import { ZnodeLink } from '../../shared/ui/links/znode-link.tsx';
import { Table } from '../../shared/ui/table/table.tsx';
import type { RecipeTranslate } from './en.ts';
import css from './parts.module.css';
import type { RecipeViewProps } from './recipe-view-props.ts';
import { valueText } from './value-text.ts';

/** The backlog counts as growing above this rate, items/s. Anything less is normal variation. */
const GROWS_ABOVE = 0.2;

/** Shows the length of a queue, the waiting time and whether the backlog is growing. */
export function QueuePanel({ facts, moment, tRecipe }: RecipeViewProps<QueueFacts>) {
  const { depth, items, inPerSecond, outPerSecond, ratesOverMs } = facts;
  const [head] = items;
  const growth = inPerSecond === null || outPerSecond === null ? 0 : inPerSecond - outPerSecond;
  const rate = (perSecond: number | null) =>
    perSecond === null ? tRecipe('queue.noRate') : tRecipe('queue.rate', { n: perSecond.toFixed(1) });
  const over = ratesOverMs === null ? null : tRecipe('queue.over', { age: spanText(ratesOverMs, tRecipe) });
  return (
    <>
      <Figures>
        <Fact name={tRecipe('queue.depth')}>{formatCount(depth)}</Fact>
        <Fact name={tRecipe('queue.head')}>
          {head === undefined ? '—' : spanText(moment.nowMs - head.sinceMs, tRecipe)}
        </Fact>
        <Fact name={tRecipe('queue.in')}>
          {rate(inPerSecond)} <span className="label">{over}</span>
        </Fact>
        <Fact name={tRecipe('queue.out')}>
          {rate(outPerSecond)} <span className="label">{over}</span>
        </Fact>
      </Figures>
      {growth > GROWS_ABOVE ? (
        <p className={`caution ${css.warning}`}>{tRecipe('queue.grows', { n: growth.toFixed(1) })}</p>
      ) : null}
      {depth === 0 ? (
        <p className="note">{tRecipe('queue.empty')}</p>
      ) : (
        <Items items={items} depth={depth} nowMs={moment.nowMs} tRecipe={tRecipe} />
      )}
      {facts.claimsPath === null ? null : (
        <p className={`label ${css.heading}`}>
          {tRecipe('queue.claims')}{' '}
          <ZnodeLink path={facts.claimsPath} className="mono">
            {escapeInvisible(facts.claimsPath)}
          </ZnodeLink>
        </p>
      )}
    </>
  );
}

interface ItemsProps {
  readonly items: readonly QueueItem[];
  readonly depth: number;
  readonly nowMs: number;
  readonly tRecipe: RecipeTranslate;
}

function Items({ items, depth, nowMs, tRecipe }: ItemsProps) {
  return (
    <>
      <Table
        label={tRecipe('queue.items')}
        rows={items}
        rowKey={({ path }) => path}
        columns={[
          {
            head: tRecipe('queue.item'),
            value: ({ name }) => name,
            variant: 'mono',
            cell: ({ name, path }) => (
              <ZnodeLink path={path} title={path}>
                {recipeName(name)}
              </ZnodeLink>
            ),
          },
          {
            head: tRecipe('queue.age'),
            value: ({ sinceMs }) => -sinceMs,
            cell: ({ sinceMs }) => spanText(nowMs - sinceMs, tRecipe),
            variant: 'mono',
          },
          {
            head: tRecipe('queue.claim'),
            value: ({ claimedBy }) => claimedBy,
            cell: (item) => claimOf(item, nowMs, tRecipe),
          },
          { head: tRecipe('queue.data'), value: (item) => dataOf(item, tRecipe), fit: 'fill' },
        ]}
      />
      {depth > items.length ? <p className="note">{tRecipe('more', { n: depth - items.length })}</p> : null}
    </>
  );
}

function claimOf(
  { claimedBy, claimedSinceMs }: QueueItem,
  nowMs: number,
  tRecipe: RecipeTranslate,
): ReactNode {
  if (claimedBy === null) return <span className="faint">{tRecipe('queue.unclaimed')}</span>;
  return (
    <SessionName session={claimedBy}>
      {tRecipe('queue.claimed', {
        session: claimedBy,
        age: spanText(nowMs - (claimedSinceMs ?? nowMs), tRecipe),
      })}
    </SessionName>
  );
}

function dataOf({ dataLength, ...value }: QueueItem, tRecipe: RecipeTranslate): string {
  if (dataLength === 0) return tRecipe('queue.noData');
  return valueText(value, tRecipe) ?? tRecipe('queue.bytes', { n: dataLength });
}
