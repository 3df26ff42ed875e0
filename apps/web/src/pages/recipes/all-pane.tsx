import { Link } from '@tanstack/react-router';
import { holdTimeText } from '@vivarium/base';
import type { FoundRecipe, RecipeKind, RecipeSummary } from '@vivarium/contract';
import type { ReactNode } from 'react';
import { useApplications } from '../../shared/applications/use-applications.ts';
import { useLocalText } from '../../shared/health/finding-parts.tsx';
import { currentEnsemble } from '../../shared/http/address.ts';
import { formatCount } from '../../shared/i18n/format.ts';
import { escapeInvisible, isWithin } from '../../shared/path.ts';
import { PAGE_OF } from '../../shared/recipes/recipe-kinds.ts';
import { recipeName } from '../../shared/recipes/recipe-name.ts';
import type { DetectedRecipes } from '../../shared/recipes/use-detected-recipes.ts';
import { EmptyState } from '../../shared/ui/layout/empty-state.tsx';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { SessionName, WrappingPath } from '../../shared/ui/links/links.tsx';
import { ManualLink } from '../../shared/ui/links/manual-link.tsx';
import { Status } from '../../shared/ui/notes/status.tsx';
import { Table, UnknownValue } from '../../shared/ui/table/table.tsx';
import { Confidence } from './confidence.tsx';
import type { RecipeTranslate } from './en.ts';
import css from './recipes.module.css';
import { useReferenceTime } from './reference-time.ts';

export interface AllPaneProps {
  readonly kind: RecipeKind;
  readonly detected: DetectedRecipes;
  /** The recipes of `kind`, in display order. */
  readonly recipes: readonly FoundRecipe[];
  readonly shown: string | null;
  readonly onSelect: (path: string) => void;
  readonly tRecipe: RecipeTranslate;
  readonly children: ReactNode;
}

/** Table that compares all recipes of one kind, such as locks by time held. */
export function AllPane({
  kind,
  detected: { list, fault },
  recipes,
  shown,
  onSelect,
  tRecipe,
  children,
}: AllPaneProps) {
  const { nowMs } = useReferenceTime(list?.atMs ?? 0);
  const link = ({ path }: FoundRecipe) => (
    <Link
      to="/c/$conn/recipes/$kind"
      params={{ conn: currentEnsemble, kind: PAGE_OF[kind] }}
      search={{ path }}
      title={escapeInvisible(path)}
    >
      <WrappingPath path={path} charsMax={80} />
    </Link>
  );
  const ageOf = ({ summary }: FoundRecipe) =>
    summary?.sinceMs == null ? null : nowMs - (summary.earliestSinceMs ?? summary.sinceMs);
  const age = ({ summary }: FoundRecipe) =>
    summary?.sinceMs == null ? (
      <UnknownValue />
    ) : (
      holdTimeText(summary.earliestSinceMs ?? summary.sinceMs, summary.sinceMs, nowMs, tRecipe)
    );
  return (
    <Pane title={tRecipe(`all.${kind}`)} className={css.all}>
      {list !== null && recipes.length === 0 ? (
        <EmptyState
          title={tRecipe(`none.${kind}`)}
          action={
            <>
              <pre className={`mono ${css.sample}`}>{tRecipe(`sample.${kind}`)}</pre>
              <ManualLink topic="recipes" />
            </>
          }
        >
          {tRecipe(`looks.${kind}`)}
        </EmptyState>
      ) : (
        <Table
          label={tRecipe(`all.${kind}`)}
          rows={list === null ? undefined : recipes}
          loading={tRecipe(fault === null ? 'found.looking' : 'found.unread')}
          className={css.rows}
          onOpen={({ path }) => onSelect(path)}
          rowKey={({ path }) => path}
          rowData={({ path }) => ({ 'data-key': path })}
          current={shown}
          testId="all-recipes"
          isStacked
          columns={[
            {
              head: tRecipe(`kind.${kind}`),
              value: ({ path }) => path,
              cell: link,
              variant: 'mono',
              fit: 'wrap',
            },
            kind === 'group' && {
              head: tRecipe('all.application'),
              cell: ({ path }) => <Owner path={path} />,
            },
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
              cell: age,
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
            recipes.some(({ confidence }) => confidence !== 'certain') && {
              head: tRecipe('column.confidence'),
              cell: ({ confidence }) => <Confidence confidence={confidence} tRecipe={tRecipe} />,
              hideBelow: 600,
            },
          ]}
        />
      )}
      {children}
    </Pane>
  );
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
  return (
    <>
      {session === null ? name : <SessionName session={session}>{name}</SessionName>}{' '}
      {summary.isBehindOwnLock ? <Status level="soon">{tRecipe('ownLock.short')}</Status> : null}
    </>
  );
}

/** Formats the growth of a queue in items per second, for example "+3/s". */
function growthText(perSecond: number | null, tRecipe: RecipeTranslate): string {
  if (perSecond === null) return '—';
  const rounded = Math.round(perSecond * 10) / 10;
  return tRecipe('queue.rate', { n: `${rounded > 0 ? '+' : ''}${rounded}` });
}
