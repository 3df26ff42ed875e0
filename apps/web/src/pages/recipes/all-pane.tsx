import { Link } from '@tanstack/react-router';
import type { FoundRecipe, RecipeKind, RecipeSummary } from '@vivarium/contract';
import { formatCount } from '../../shared/i18n/format.ts';
import { useLanguage } from '../../shared/i18n/language.ts';
import { spanText } from '../../shared/i18n/span-text.ts';
import { visible } from '../../shared/path.ts';
import type { RecipePageName } from '../../shared/recipes/recipe-kinds.ts';
import { recipeName } from '../../shared/recipes/recipe-name.ts';
import { SessionName, WrappingPath } from '../../shared/ui/links.tsx';
import { Pane } from '../../shared/ui/pane.tsx';
import { Scroller } from '../../shared/ui/scroller.tsx';
import table from '../../shared/ui/table.module.css';
import { here } from '../../shared/wire/address.ts';
import type { RecipeTranslate } from './en.ts';
import css from './recipes.module.css';
import { useMoment } from './standing.ts';

export interface AllPaneProps {
  readonly page: RecipePageName;
  readonly kind: RecipeKind;
  readonly recipes: readonly FoundRecipe[];
  readonly atMs: number;
  readonly rt: RecipeTranslate;
}

/** Table that compares all recipes of one kind, such as locks by time held. Shown while no recipe is selected. */
export function AllPane({ page, kind, recipes, atMs, rt }: AllPaneProps) {
  const language = useLanguage();
  const { nowMs } = useMoment(atMs);
  const hasHolder = kind === 'lock' || kind === 'election';
  const hasCount = kind !== 'configuration';
  const rows = recipes.toSorted((a, b) => weightOf(kind, b) - weightOf(kind, a));
  return (
    <Pane title={rt(`all.${kind}`)} caption={rt(`all.order.${kind}`)} className={css.recipe}>
      <Scroller className={table.scroll} aria-label={rt(`all.order.${kind}`)}>
        <table className={`${table.table} ${css.all}`} data-testid="all-recipes">
          <thead>
            <tr className="label">
              <th scope="col">{rt(`kind.${kind}`)}</th>
              {hasHolder ? <th scope="col">{rt(`all.by.${kind}`)}</th> : null}
              {kind === 'group' ? null : <th scope="col">{rt(`all.since.${kind}`)}</th>}
              {hasCount ? (
                <th scope="col" className={table.right}>
                  {rt(`all.count.${kind}`)}
                </th>
              ) : null}
              {kind === 'queue' ? (
                <th scope="col" className={table.right}>
                  {rt('all.growth')}
                </th>
              ) : null}
            </tr>
          </thead>
          <tbody>
            {rows.map(({ path, summary }) => (
              <tr key={path} data-key={path}>
                <th scope="row">
                  <Link
                    to="/c/$conn/recipes/$kind"
                    params={{ conn: here, kind: page }}
                    search={{ path }}
                    className="mono"
                    title={visible(path)}
                  >
                    <WrappingPath path={path} charsMax={80} />
                  </Link>
                </th>
                {hasHolder ? (
                  <td className={css.holder}>
                    {summary === undefined ? '…' : <Holder summary={summary} rt={rt} />}
                  </td>
                ) : null}
                {kind === 'group' ? null : (
                  <td className="mono">
                    {summary?.sinceMs == null ? '—' : spanText(nowMs - summary.sinceMs, rt)}
                  </td>
                )}
                {hasCount ? (
                  <td className={`mono ${table.right}`}>
                    {summary === undefined ? '…' : formatCount(summary.waiting, language)}
                  </td>
                ) : null}
                {kind === 'queue' ? (
                  <td className={`mono ${table.right}`}>{growthText(summary?.perSecond ?? null, rt)}</td>
                ) : null}
              </tr>
            ))}
          </tbody>
        </table>
      </Scroller>
    </Pane>
  );
}

/**
 * Returns a recipe's sort key; higher keys come first. Groups are sorted largest first, configurations newest first,
 * and all other kinds oldest first.
 */
function weightOf(kind: RecipeKind, { summary }: FoundRecipe): number {
  if (kind === 'group') return summary?.waiting ?? 0;
  const sinceMs = summary?.sinceMs ?? null;
  if (sinceMs === null) return -Number.MAX_VALUE;
  return kind === 'configuration' ? sinceMs : -sinceMs;
}

function Holder({ summary, rt }: { readonly summary: RecipeSummary; readonly rt: RecipeTranslate }) {
  const { by, session } = summary;
  if (by === null) return rt('queue.unclaimed');
  const name = recipeName(by);
  return session === null ? name : <SessionName session={session}>{name}</SessionName>;
}

/** Formats the growth of a queue in items per second, for example "+3/s". */
function growthText(perSecond: number | null, rt: RecipeTranslate): string {
  if (perSecond === null) return '—';
  const rounded = Math.round(perSecond * 10) / 10;
  return rt('queue.rate', { n: `${rounded > 0 ? '+' : ''}${rounded}` });
}
