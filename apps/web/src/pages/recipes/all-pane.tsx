import { Link } from '@tanstack/react-router';
import type { FoundRecipe, RecipeKind, RecipeSummary } from '@vivarium/contract';
import type { ReactNode } from 'react';
import { useApplications } from '../../shared/applications/use-applications.ts';
import { useLocalText } from '../../shared/health/finding-parts.tsx';
import { currentEnsemble } from '../../shared/http/address.ts';
import { formatCount } from '../../shared/i18n/format.ts';
import { spanText } from '../../shared/i18n/span-text.ts';
import { escapeInvisible, isWithin } from '../../shared/path.ts';
import type { RecipePageName } from '../../shared/recipes/recipe-kinds.ts';
import { recipeName } from '../../shared/recipes/recipe-name.ts';
import { SessionName, WrappingPath } from '../../shared/ui/links.tsx';
import { Pane } from '../../shared/ui/pane.tsx';
import { Table, UnknownValue } from '../../shared/ui/table/table.tsx';
import { Confidence } from './detected-recipes-pane.tsx';
import type { RecipeTranslate } from './en.ts';
import css from './recipes.module.css';
import { useReferenceTime } from './standing.ts';

export interface AllPaneProps {
  readonly page: RecipePageName;
  readonly kind: RecipeKind;
  readonly recipes: readonly FoundRecipe[];
  readonly atMs: number;
  readonly shown: string | null;
  readonly tRecipe: RecipeTranslate;
  readonly children: ReactNode;
}

/** Table that compares all recipes of one kind, such as locks by time held. Shown while no recipe is selected. */
export function AllPane({ page, kind, recipes, atMs, shown, tRecipe, children }: AllPaneProps) {
  const { nowMs } = useReferenceTime(atMs);
  const rows = recipes.toSorted((a, b) => weightOf(kind, b) - weightOf(kind, a));
  const link = ({ path }: FoundRecipe) => (
    <Link
      to="/c/$conn/recipes/$kind"
      params={{ conn: currentEnsemble, kind: page }}
      search={{ path }}
      title={escapeInvisible(path)}
    >
      <WrappingPath path={path} charsMax={80} />
    </Link>
  );
  const ageOf = ({ summary }: FoundRecipe) => (summary?.sinceMs == null ? null : nowMs - summary.sinceMs);
  return (
    <Pane title={tRecipe(`all.${kind}`)} caption={tRecipe(`all.order.${kind}`)} className={css.recipe}>
      <Table
        label={tRecipe(`all.${kind}`)}
        rows={rows}
        rowKey={({ path }) => path}
        rowData={({ path }) => ({ 'data-key': path })}
        current={shown}
        testId="all-recipes"
        columns={[
          {
            head: tRecipe(`kind.${kind}`),
            value: ({ path }) => path,
            cell: link,
            variant: 'mono',
            fit: 'wrap',
          },
          kind === 'group' && { head: tRecipe('all.application'), cell: ({ path }) => <Owner path={path} /> },
          (kind === 'lock' || kind === 'election') && {
            head: tRecipe(`all.by.${kind}`),
            value: ({ summary }) => summary?.by,
            cell: ({ summary }) =>
              summary === undefined ? '…' : <Holder summary={summary} tRecipe={tRecipe} />,
            fit: 'wrap',
          },
          kind !== 'group' && {
            head: tRecipe(`all.since.${kind}`),
            value: ageOf,
            cell: (recipe) =>
              ageOf(recipe) === null ? <UnknownValue /> : spanText(ageOf(recipe) ?? 0, tRecipe),
            variant: 'mono',
          },
          kind !== 'configuration' && {
            head: tRecipe(`all.count.${kind}`),
            value: ({ summary }) => summary?.waiting,
            cell: ({ summary }) => (summary === undefined ? '…' : formatCount(summary.waiting)),
            variant: 'number',
          },
          kind === 'queue' && {
            head: tRecipe('all.growth'),
            value: ({ summary }) => summary?.perSecond,
            cell: ({ summary }) => growthText(summary?.perSecond ?? null, tRecipe),
            variant: 'number',
          },
          {
            head: tRecipe('column.confidence'),
            cell: ({ confidence }) => <Confidence confidence={confidence} tRecipe={tRecipe} />,
            hideBelow: 600,
          },
        ]}
      />
      {children}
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

/** Links to the page of the application that a path belongs to. One whose root is `/` shares the tree with others. */
function Owner({ path }: { readonly path: string }) {
  const local = useLocalText();
  const [owner] = (useApplications()?.applications ?? [])
    .filter(({ root, facts }) => root !== '/' && facts.kind !== 'group' && isWithin(path, root))
    .sort((a, b) => b.root.length - a.root.length);
  if (owner === undefined) return <UnknownValue />;
  return (
    <Link to="/c/$conn/applications" params={{ conn: currentEnsemble }} search={{ app: owner.id }}>
      {local(owner.name)}
    </Link>
  );
}

function Holder({
  summary,
  tRecipe,
}: {
  readonly summary: RecipeSummary;
  readonly tRecipe: RecipeTranslate;
}) {
  const { by, session } = summary;
  if (by === null) return tRecipe('queue.unclaimed');
  const name = recipeName(by);
  return session === null ? name : <SessionName session={session}>{name}</SessionName>;
}

/** Formats the growth of a queue in items per second, for example "+3/s". */
function growthText(perSecond: number | null, tRecipe: RecipeTranslate): string {
  if (perSecond === null) return '—';
  const rounded = Math.round(perSecond * 10) / 10;
  return tRecipe('queue.rate', { n: `${rounded > 0 ? '+' : ''}${rounded}` });
}
