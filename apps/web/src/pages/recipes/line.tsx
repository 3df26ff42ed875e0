import { holdTimeText } from '@vivarium/base';
import type { RecipeParticipant } from '@vivarium/contract';
import { spanText } from '../../shared/i18n/span-text.ts';
import { recipeName } from '../../shared/recipes/recipe-name.ts';
import { ZnodeLink } from '../../shared/ui/links/znode-link.tsx';
import type { RecipeTranslate } from './en.ts';
import { Leaf } from './leaf.tsx';
import css from './line.module.css';
import { arrowsOf, GUTTER_PX, LEAF_PX, middleOf, ROW_PX } from './line-shape.ts';
import type { RecipeClock } from './reference-time.ts';
import { SessionLink } from './session-link.tsx';
import { valueText } from './value-text.ts';

export interface WaitingLineProps {
  readonly kind: 'lock' | 'election';
  readonly label: string;
  /** Clients in queue order, starting with the lock holders or the leader. */
  readonly rows: readonly RecipeParticipant[];
  readonly total: number;
  readonly moment: RecipeClock;
  readonly hosts: ReadonlyMap<string, string>;
  readonly tRecipe: RecipeTranslate;
}

/** Shows clients in their queue, each with an arrow to the node that it watches. */
export function Line({ kind, label, rows, total, moment, hosts, tRecipe }: WaitingLineProps) {
  if (rows.length === 0) return null;
  const arrows = arrowsOf(rows);
  return (
    <div>
      <h3 className={`label ${css.heading}`}>{label}</h3>
      <div className={css.line}>
        <svg
          className={css.gutter}
          width={GUTTER_PX}
          height={rows.length * ROW_PX}
          viewBox={`0 0 ${GUTTER_PX} ${rows.length * ROW_PX}`}
          aria-hidden="true"
        >
          {arrows.map(({ from, d, head, isSeen }) => (
            <g key={from} className={css.arrow} data-seen={isSeen}>
              <path d={d} className={css.shaft} />
              <path d={head} className={css.head} />
            </g>
          ))}
          {rows.map((row, index) => (
            <Leaf key={row.path} x={LEAF_PX} y={middleOf(index)} variant={variantOf(row, moment)} />
          ))}
        </svg>
        <ol>
          {rows.map((row) => (
            <li key={row.path} className={css.row} data-holds={row.watches === null}>
              <span className={css.parts}>
                <ZnodeLink path={row.path} className="mono" title={row.path}>
                  {recipeName(row.name)}
                </ZnodeLink>
                <Who text={valueText(row, tRecipe)} />
                {row.access === null ? null : (
                  <span className="label">{tRecipe(`access.${row.access}`)}</span>
                )}
                <span className={css.state} data-look={variantOf(row, moment)}>
                  {stateOf(row, kind, moment, tRecipe)}
                </span>
              </span>
              <span className={`soft ${css.parts} ${css.second}`}>
                <SessionLink session={row.session} hosts={hosts} tRecipe={tRecipe} />
                {row.watches === null ? (
                  <span className={`label cut ${css.state}`}>
                    {tRecipe('token')} <span className="mono">{row.token}</span>
                  </span>
                ) : (
                  <span className={`label cut ${css.state}`}>
                    {tRecipe('watches', { name: recipeName(row.watches) })}
                  </span>
                )}
              </span>
            </li>
          ))}
        </ol>
      </div>
      {total > rows.length ? (
        <p className={css.heading}>{tRecipe('more', { n: total - rows.length })}</p>
      ) : null}
      {arrows.length === 0 ? null : <p className={`label ${css.heading}`}>{tRecipe('inferred')}</p>}
    </div>
  );
}

function variantOf({ watches }: RecipeParticipant, { isUnconfirmed }: RecipeClock) {
  if (watches !== null) return 'waits';
  return isUnconfirmed ? 'unconfirmed' : 'holds';
}

function Who({ text }: { readonly text: string | null }) {
  if (text === null) return null;
  return (
    <span className="cut" title={text}>
      {text}
    </span>
  );
}

function stateOf(
  row: RecipeParticipant,
  kind: WaitingLineProps['kind'],
  moment: RecipeClock,
  tRecipe: RecipeTranslate,
) {
  const age = (sinceMs: number) => spanText(moment.nowMs - sinceMs, tRecipe);
  const isLock = kind === 'lock';
  if (row.watches !== null)
    return tRecipe(isLock ? 'state.waits' : 'state.standsBy', { age: age(row.sinceMs) });
  // When the page shows a past state, we do not know how long a client had held the lock or been the leader.
  if (moment.isPast) return '';
  if (moment.isUnconfirmed) return tRecipe(`state.unconfirmed.${kind}`);
  const latestMs = row.heldSinceMs ?? row.sinceMs;
  return tRecipe(isLock ? 'state.holds' : 'state.leads', {
    age: holdTimeText(row.heldSinceKind === 'seen' ? latestMs : row.sinceMs, latestMs, moment.nowMs, tRecipe),
  });
}
