import { useNavigate, useSearch } from '@tanstack/react-router';
import type { EnsembleView, OutlineView, RecognisedApplication } from '@vivarium/contract';
import { type KeyboardEvent, useState } from 'react';
import { useDrawnApplications } from '../../shared/applications/use-applications.ts';
import { KillLeader } from '../../shared/control/kill-leader.tsx';
import { StartKilled } from '../../shared/control/start-killed.tsx';
import { useIsDemoAbsent, useSimulatedRoots, useStartDemo } from '../../shared/demo/demo-store.ts';
import { useLocalText } from '../../shared/health/finding-parts.tsx';
import { currentEnsemble } from '../../shared/http/address.ts';
import { formatTime } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { hasCapability } from '../../shared/stores/capabilities.ts';
import { useStream } from '../../shared/stores/stream-store.ts';
import { Button, SegmentedControl } from '../../shared/ui/controls/button.tsx';
import { allowsLetterShortcuts } from '../../shared/ui/keyboard/letter-keys.ts';
import { EmptyState } from '../../shared/ui/layout/empty-state.tsx';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { useIsPhone } from '../../shared/ui/layout/use-is-phone.ts';
import { ErrorNote } from '../../shared/ui/notes/fault-note.tsx';
import type { OverviewSearch } from '../../shared/url/page-search.ts';
import { usePastMoment } from '../../shared/url/past-moment.ts';
import { ApplicationsList } from './applications-list.tsx';
import { type Description, describe, type Subtree } from './describe.ts';
import { cardsOf } from './drawing/cards.ts';
import { TreeDrawing } from './drawing/tree-drawing.tsx';
import { useOverviewTexts } from './en.ts';
import css from './overview.module.css';
import type { TreeProblem } from './tree-problem.ts';
import { isUnreadable, type TreeState, treeStateOf } from './tree-state.ts';
import { TryDemo } from './try-demo.tsx';

/** An outline is dated if it was read this long before the page was opened, ms. */
const OUTDATED_MS = 10_000;

const NONE: readonly RecognisedApplication[] = [];

export interface ApplicationsPaneProps {
  readonly ensemble: EnsembleView | null;
  readonly outline: OutlineView | null;
  /** Why the outline could not be fetched. */
  readonly error?: Error | null;
  readonly troubles: readonly TreeProblem[];
}

/** Shows what is stored in the ensemble, as a drawn tree or as a list of its main subtrees. */
export function ApplicationsPane({ ensemble, outline, error = null, troubles }: ApplicationsPaneProps) {
  const search = useSearch({ from: '/c/$conn', shouldThrow: false }) ?? {};
  const navigate = useNavigate({ from: '/c/$conn' });
  const go = (next: OverviewSearch) => void navigate({ search: next, replace: true });
  const tOverview = useOverviewTexts();
  const t = useTranslate();
  const local = useLocalText();
  const drawn = useDrawnApplications();
  const recognised = drawn ?? NONE;
  const simulated = useSimulatedRoots();
  const isNarrow = useIsPhone();
  const isList = search.as === 'list';
  const state = treeStateOf(ensemble);
  const isFrozen = state === 'frozen' || state === 'stale';
  const switchTo = (as: 'drawing' | 'list') => {
    const { as: _, ...rest } = search;
    go(as === 'list' ? { ...rest, as } : rest);
  };
  const isBare = outline !== null && outline.applications.length === 0;
  const canSwitch = !isNarrow && !isBare;
  const onKey = (event: KeyboardEvent<HTMLElement>) => {
    if (event.key.toLowerCase() !== 'l' || event.ctrlKey || event.metaKey || event.altKey) return;
    if (!canSwitch || !allowsLetterShortcuts(event.target) || event.nativeEvent.isComposing) return;
    // The switch removes the focused element. Keep the focus in the pane, so that the next L arrives here too.
    event.currentTarget.focus();
    switchTo(isList ? 'drawing' : 'list');
  };
  const isPast = usePastMoment() !== null;
  // The outline is updated only while a page shows it, so a visit starts with the one from the previous visit.
  const [openedAtMs] = useState(Date.now);
  const isOutdated = useStream(
    ({ skewMs }) => outline !== null && openedAtMs + skewMs - outline.readAtMs > OUTDATED_MS,
  );
  const isUpdating = outline !== null && isOutdated && !isPast && state === 'live';
  const isLinked = useStream(({ link }) => link.state === 'live');
  const hasWrites = isPast || (isLinked && !isFrozen && !isOutdated && !isUnreadable(ensemble));
  const describeSubtree = (subtree: Subtree, among = recognised): Description => {
    // Without the list of applications, the registrations of Solr or Dubbo would pass for a plain group.
    const known =
      drawn === undefined && subtree.recipe?.kind === 'group' ? { ...subtree, recipe: null } : subtree;
    const description = describe(known, among, simulated.includes(subtree.path), tOverview, local, t);
    if (outline === null || !isOutdated || isPast || subtree.recipe === null || description.ids !== undefined)
      return description;
    // The counts in the diagram next to this sentence may already be current.
    const time = formatTime(outline.readAtMs);
    return { ...description, sentence: tOverview('dated', { time, sentence: description.sentence }) };
  };
  const list = outline && (
    <ApplicationsList {...{ outline, troubles, hasWrites }} describe={describeSubtree} hasParts={!isNarrow} />
  );
  return (
    <Pane
      title={t('nav.tree')}
      caption={isUpdating ? tOverview('updating', { time: formatTime(outline.readAtMs) }) : null}
      className={css.applications}
      end={
        canSwitch ? (
          <SegmentedControl
            label={tOverview('view')}
            value={isList ? 'list' : 'drawing'}
            onChoose={switchTo}
            options={[
              { value: 'drawing', text: tOverview('view.drawing') },
              { value: 'list', text: tOverview('view.list') },
            ]}
          />
        ) : null
      }
    >
      {/* biome-ignore lint/a11y/noStaticElementInteractions: L is a shortcut for the choice above. */}
      <div className={css.body} tabIndex={-1} onKeyDown={onKey}>
        {outline === null || (canSwitch && !isList) ? null : (
          <TreeAge {...{ state, outline }} isCaughtUp={false} />
        )}
        <ErrorNote error={error} />
        {outline === null && error === null ? (
          <p className="note">{tOverview(isUnreadable(ensemble) ? 'unreadable' : 'reading')}</p>
        ) : null}
        {isBare ? (
          <Bare text={isPast || isFrozen ? 'bare.then' : state === 'split' ? 'bare.one' : 'bare'} />
        ) : null}
        {outline === null || isBare ? null : isList || isNarrow ? (
          list
        ) : (
          <TreeDrawing
            outline={outline}
            cards={cardsOf(outline, recognised, troubles, describeSubtree)}
            troubles={troubles}
            clients={recognised.flatMap(({ clients }) => clients.map(({ path }) => path))}
            selected={search.sel ?? null}
            isFrozen={isFrozen}
            renderAge={(isCaughtUp) => <TreeAge {...{ state, outline, isCaughtUp }} />}
            fallback={list}
            onSelect={(path) => go({ ...search, sel: path })}
          />
        )}
      </div>
      <Toolbar ensemble={ensemble} onSelect={(path) => go({ ...search, sel: path })} />
    </Pane>
  );
}

interface TreeAgeProps {
  readonly state: TreeState;
  readonly outline: OutlineView;
  readonly isCaughtUp: boolean;
}

/** Says why the tree is not live. A drawing that is caught up has the same time as the Tree page. */
function TreeAge({ state, outline, isCaughtUp }: TreeAgeProps) {
  const t = useOverviewTexts();
  const behindSinceMs = useStream(({ ensemble }) => ensemble?.client.behindSinceMs);
  // The server draws the outline from what it has cached, also while it cannot read.
  const seenUntilMs = useStream(
    ({ ensemble }) =>
      ensemble?.standing.unobserved?.find(({ untilMs }) => untilMs === null)?.sinceMs ?? Infinity,
  );
  if (state === 'live') return null;
  const atMs = (isCaughtUp ? behindSinceMs : undefined) ?? outline.readAtMs;
  return <p className="note">{t(state, { time: formatTime(Math.min(atMs, seenUntilMs)) })}</p>;
}

function Bare({ text }: { readonly text: 'bare' | 'bare.then' | 'bare.one' }) {
  const t = useOverviewTexts();
  return <EmptyState title={t(text)} action={text === 'bare' ? <BareActions /> : null} />;
}

function BareActions() {
  const t = useOverviewTexts();
  const navigate = useNavigate();
  const isDemoAbsent = useIsDemoAbsent();
  const startDemo = useStartDemo();
  return (
    <div className="row">
      <Button
        onClick={() =>
          void navigate({ to: '/c/$conn/tree', params: { conn: currentEnsemble }, search: { path: '/' } })
        }
      >
        {t('bare.create')}
      </Button>
      {isDemoAbsent ? <Button onClick={() => void startDemo()}>{t('startDemo')}</Button> : null}
    </div>
  );
}

/** Buttons for experiments, such as killing the leader. Shown only in a sandbox. */
function Toolbar({
  ensemble,
  onSelect,
}: {
  readonly ensemble: EnsembleView | null;
  readonly onSelect: (path: string) => void;
}) {
  const t = useOverviewTexts();
  if (ensemble === null || !hasCapability(ensemble, 'sandbox')) return null;
  return (
    <div className={`row ${css.foot}`}>
      <strong>{t('try')}</strong>
      <KillLeader ensemble={ensemble} />
      <StartKilled ensemble={ensemble} />
      <TryDemo onSelect={onSelect} />
    </div>
  );
}
