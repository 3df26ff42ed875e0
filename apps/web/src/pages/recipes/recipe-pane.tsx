import { Link } from '@tanstack/react-router';
import type { RecipeKind, RecipeView } from '@vivarium/contract';
import { RECIPE_KINDS } from '@vivarium/contract';
import { Copyable } from '../../shared/health/finding-parts.tsx';
import { currentEnsemble } from '../../shared/http/address.ts';
import { formatTime } from '../../shared/i18n/format.ts';
import { spanText } from '../../shared/i18n/span-text.ts';
import { escapeInvisible } from '../../shared/path.ts';
import { PAGE_OF } from '../../shared/recipes/recipe-kinds.ts';
import type { RecipeQueryState } from '../../shared/recipes/use-recipe.ts';
import { useServerNowMs } from '../../shared/stores/clock.ts';
import { useSessionAddresses } from '../../shared/stores/session-addresses.ts';
import { EmptyState } from '../../shared/ui/layout/empty-state.tsx';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { ZnodeLink } from '../../shared/ui/links/znode-link.tsx';
import { FaultNote } from '../../shared/ui/notes/fault-note.tsx';
import { Confidence } from './confidence.tsx';
import { ConfigurationPanel } from './configuration-panel.tsx';
import { declarationOf } from './declaration.ts';
import { ElectionPanel } from './election-panel.tsx';
import type { RecipeTranslate } from './en.ts';
import { GroupPanel } from './group-panel.tsx';
import { LockPanel } from './lock-panel.tsx';
import { QueuePanel } from './queue-panel.tsx';
import css from './recipes.module.css';
import { type RecipeClock, useReferenceTime } from './reference-time.ts';

export interface RecipePaneProps {
  readonly path: string;
  /** The kind of recipe that the page shows. */
  readonly kind: RecipeKind;
  /** Recipe type that the user chose for this path; null to use the detected one. */
  readonly as: RecipeKind | null;
  readonly followed: RecipeQueryState;
  readonly onTreat: (as: RecipeKind | null) => void;
  readonly tRecipe: RecipeTranslate;
}

/** Shows a recipe: path, confidence and details. */
export function RecipePane({ path, kind, as, followed, onTreat, tRecipe }: RecipePaneProps) {
  const { view, fault, isGone } = followed;
  return (
    <Pane title={tRecipe(`kind.${kind}`)} head={null}>
      <header className={`row ${css.bar}`}>
        <h2 className={css.title}>
          <ZnodeLink path={path} title={tRecipe('open')}>
            {escapeInvisible(path)}
          </ZnodeLink>
        </h2>
        <label className="row label">
          {tRecipe('treat')}{' '}
          <select value={as ?? ''} onChange={({ target }) => onTreat(kindOf(target.value))}>
            <option value="">{tRecipe('treat.found')}</option>
            {RECIPE_KINDS.map((each) => (
              <option key={each} value={each}>
                {tRecipe(`kind.${each}`)}
              </option>
            ))}
          </select>
        </label>
        {view === null || view.confidence === 'certain' || view.facts.kind === 'none' ? null : (
          <p className={`label ${css.evidence}`}>
            <Confidence confidence={view.confidence} tRecipe={tRecipe} />{' '}
            {view.evidence.length > 0 &&
              tRecipe('why', {
                why: view.evidence.map((each) => tRecipe(`evidence.${each}`)).join(tRecipe('why.and')),
              })}
          </p>
        )}
      </header>
      <section className={css.body} aria-label={escapeInvisible(path)} data-testid="recipe">
        <FaultNote fault={fault} />
        {isGone ? <p className={`caution ${css.inset}`}>{tRecipe('gone')}</p> : null}
        {view === null ? (
          fault === null && <p className="note">{tRecipe('reading')}</p>
        ) : (
          <Drawing view={view} kind={kind} isGone={isGone} tRecipe={tRecipe} />
        )}
      </section>
    </Pane>
  );
}

function kindOf(text: string): RecipeKind | null {
  return RECIPE_KINDS.find((kind) => kind === text) ?? null;
}

interface DrawingProps {
  readonly view: RecipeView;
  readonly kind: RecipeKind;
  readonly isGone: boolean;
  readonly tRecipe: RecipeTranslate;
}

function Drawing({ view, kind, isGone, tRecipe }: DrawingProps) {
  const moment = useReferenceTime(view.atMs);
  const hosts = useSessionAddresses(sessionsOf(view));
  const { facts } = view;
  if (facts.kind === 'none')
    return <EmptyState title={tRecipe(`none.${kind}`)}>{tRecipe('none.point')}</EmptyState>;
  const shown: RecipeClock = isGone ? { ...moment, nowMs: view.atMs } : moment;
  const shared = { path: view.path, moment: shown, hosts, tRecipe };
  return (
    <>
      {moment.isOld ? <Age atMs={view.atMs} tRecipe={tRecipe} /> : null}
      {facts.kind === kind ? null : (
        <p className="note">
          {tRecipe('other', { kind: tRecipe(`kind.${facts.kind}`) })}{' '}
          <Link
            to="/c/$conn/recipes/$kind"
            params={{ conn: currentEnsemble, kind: PAGE_OF[facts.kind] }}
            search={{ path: view.path }}
          >
            {tRecipe('other.open')}
          </Link>
        </p>
      )}
      {facts.kind === 'lock' ? <LockPanel {...shared} facts={facts} /> : null}
      {facts.kind === 'election' ? <ElectionPanel {...shared} facts={facts} /> : null}
      {facts.kind === 'queue' ? <QueuePanel {...shared} facts={facts} /> : null}
      {facts.kind === 'group' ? <GroupPanel {...shared} facts={facts} /> : null}
      {facts.kind === 'configuration' ? <ConfigurationPanel {...shared} facts={facts} /> : null}
      {'observedSinceMs' in facts && !moment.isPast ? (
        <p className={`label ${css.inset}`}>
          {tRecipe('watched', { age: spanText(shown.nowMs - facts.observedSinceMs, tRecipe) })}
        </p>
      ) : null}
      {isGone || moment.isPast ? null : <Declaration view={view} tRecipe={tRecipe} />}
    </>
  );
}

/** Offers the lines that give an election or a group the page, the findings and the protection of an application. */
function Declaration({ view, tRecipe }: Pick<DrawingProps, 'view' | 'tRecipe'>) {
  const lines = declarationOf(view);
  if (lines === null) return null;
  return (
    <details className={css.inset} data-testid="declaration">
      <summary>{tRecipe('declare')}</summary>
      <p className="soft">{tRecipe(view.facts.kind === 'group' ? 'declare.group' : 'declare.election')}</p>
      <Copyable text={lines} />
    </details>
  );
}

/** Shows the age of the displayed data, and explains that newer data cannot be read without a quorum. */
function Age({ atMs, tRecipe }: { readonly atMs: number; readonly tRecipe: RecipeTranslate }) {
  const nowMs = useServerNowMs();
  return (
    <p className={`caution ${css.inset}`}>
      {tRecipe('asOf', { time: formatTime(atMs), age: spanText(nowMs - atMs, tRecipe) })}
      {tRecipe('stop')}
      {tRecipe('unconfirmed.why')}
    </p>
  );
}

function sessionsOf({ facts }: RecipeView): string[] {
  const of = (rows: readonly { readonly session: string | null }[]) =>
    rows.flatMap(({ session }) => (session === null ? [] : [session]));
  if (facts.kind === 'lock') return of([...facts.holders, ...facts.waiters]);
  if (facts.kind === 'election')
    return of([...(facts.leader === null ? [] : [facts.leader]), ...facts.candidates]);
  if (facts.kind === 'group') return of(facts.members);
  return [];
}
