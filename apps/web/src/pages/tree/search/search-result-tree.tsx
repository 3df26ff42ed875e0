import { useNavigate } from '@tanstack/react-router';
import type { SearchBody } from '@vivarium/contract';
import { ArrowLeft, CornerDownLeft, Ellipsis } from 'lucide-react';
import { type ReactNode, useEffect, useEffectEvent, useMemo, useState, useSyncExternalStore } from 'react';
import { createPortal } from 'react-dom';
import { cancelJob, searchMutation } from '../../../shared/api/jobs.ts';
import { currentEnsemble } from '../../../shared/http/address.ts';
import { faultOf } from '../../../shared/http/fault.ts';
import { useFaultText } from '../../../shared/i18n/language.ts';
import { countOf } from '../../../shared/jobs/job-labels.ts';
import { useJobSubmit } from '../../../shared/jobs/use-job.ts';
import { displayPath, parentOf, pathsFromRoot } from '../../../shared/path.ts';
import { useStore } from '../../../shared/store.ts';
import { useStream } from '../../../shared/stores/stream-store.ts';
import { useTree } from '../../../shared/stores/tree-context.ts';
import { useNode } from '../../../shared/stores/use-node.ts';
import { Button } from '../../../shared/ui/controls/button.tsx';
import { Checkbox } from '../../../shared/ui/controls/field.tsx';
import { useNodeSearch } from '../../../shared/ui/controls/use-node-search.ts';
import { useIsPhone } from '../../../shared/ui/layout/use-is-phone.ts';
import { useDebounced } from '../../../shared/ui/loading/use-debounced.ts';
import { ErrorNote, FaultNote } from '../../../shared/ui/notes/fault-note.tsx';
import { Menu } from '../../../shared/ui/overlays/menu.tsx';
import { showToast } from '../../../shared/ui/overlays/toast.ts';
import { pathOf, useHeldRows } from '../../../shared/ui/table/use-held-rows.ts';
import { searchOfFilter } from '../../../shared/url/search-search.ts';
import { useTreeParams } from '../../../shared/url/use-tree-params.ts';
import { useCopyPaths } from '../actions/use-action-keys.ts';
import { selectionStore, useSetSelection } from '../selection/selected.ts';
import { withRows } from '../selection/selection.ts';
import type { TreeAction } from '../tree-keys.ts';
import { TreeRows } from '../tree-rows.tsx';
import { useTreeDispatch } from '../use-tree-dispatch.ts';
import { resultsSlot } from '../workbench/workbench.tsx';
import { useSearchTexts } from './en.ts';
import type { Hit } from './hit.ts';
import { GapNote, ReplaceButton } from './hit-actions.tsx';
import { HitTable, type HitTableProps, readUnread, rowOf } from './hit-table.tsx';
import css from './search.module.css';
import { EVERY_NAME, QUERY_MAX, searchBodyOf } from './search-body.ts';
import { searchResultRows } from './search-result-rows.ts';
import { znodeIn } from './tree-search-field.tsx';
import { useHitFolder } from './use-hit-folder.ts';
import { useHits } from './use-hits.ts';
import { useMatches } from './use-matches.ts';

/** The tree, reduced to the znodes that match a text. */
export function SearchResultTree({ text }: { readonly text: string }) {
  const { values, within } = useTreeParams().search;
  const search = searchBodyOf({ ...searchOfFilter(text.slice(0, QUERY_MAX)), under: within });
  return values === undefined ? (
    <ByName search={search} />
  ) : (
    <ByValue key={JSON.stringify(search)} search={search} />
  );
}

/** The search of names alone, which the server answers from its index while the user types. */
function ByName({ search: { query, under } }: { readonly search: SearchBody }) {
  const t = useSearchTexts();
  const { go } = useTreeParams();
  const name = query.replace(/^\/+(?=[^/])|(?<=[^/])\/+$/g, '');
  const results = useNodeSearch(name, under);
  const pasted = usePasted(query);
  const [inView, setInView] = useState<readonly string[]>([]);
  // The index says which names match. Every name passes this search, which only reads the rows in view.
  const search = searchBodyOf(EVERY_NAME);
  const { matches, error } = useMatches({ search, inView });
  const hits = useMemo(
    () =>
      [...new Set(results.paths.concat(pasted ?? []))].map(
        (path): Hit => matches.get(path) ?? { path, what: 'name', detail: null },
      ),
    [results.paths, pasted, matches],
  );
  const { total, isSearching } = results;
  const folder = useHitFolder(hits, JSON.stringify([query, under, isSearching]));
  const n = hits.length;
  const count =
    total === null
      ? t('names.atLeast', { n })
      : total > n
        ? t('names.first', { n, total })
        : t('names.all', { n });
  return (
    <Results
      {...{ search, hits, folder, isSearching }}
      mark={query}
      status={pasted !== null ? t('opensPath') : isSearching ? t('searching') : results.error ? '' : count}
      action={
        <Button onClick={() => void go({ values: '1' }, true)}>
          {t('valuesToo')}
          {pasted === null && !query.startsWith('/') ? <CornerDownLeft size={12} aria-hidden /> : null}
        </Button>
      }
      onShow={setInView}
    >
      <ErrorNote error={results.error ?? error} />
      {total === null && !isSearching && !results.error ? <p>{t('names.partly')}</p> : null}
    </Results>
  );
}

/** Returns the znode whose path the text contains; null if there is none, or while that is being checked. */
function usePasted(text: string): string | null {
  const settled = useDebounced(text);
  const [answer, setAnswer] = useState<{ readonly text: string; readonly path: string | null }>();
  useEffect(() => {
    let isCurrent = true;
    void znodeIn(settled).then((path) => isCurrent && setAnswer({ text: settled, path }));
    return () => {
      isCurrent = false;
    };
  }, [settled]);
  return answer?.text === text ? answer.path : null;
}

/** The search of names and values, which is a job. The job ends when the user leaves its results. */
function ByValue({ search }: { readonly search: SearchBody }) {
  const t = useSearchTexts();
  const { job, fault, submit } = useJobSubmit(searchMutation);
  const onAgain = (): void => void submit(search);
  const isConnected = useStream((state) => state.heardAtMs !== null);
  const start = useEffectEvent(onAgain);
  useEffect(() => (isConnected ? start() : undefined), [isConnected]);
  // If this request fails, the job stays listed under Jobs, where it can be stopped.
  const stop = useEffectEvent(() => void (job?.endedAtMs === null && cancelJob(job.id).catch(() => null)));
  useEffect(() => () => stop(), []);
  const [inView, setInView] = useState<readonly string[]>([]);
  const searchHits = useHits({ job, search, inView, onAgain });
  const isSearching = fault === null && !searchHits.isLoaded;
  const hidden = job === undefined ? 0 : countOf(job, 'hidden');
  const isWhole = job?.state === 'done' && job.itemsFound <= job.items && hidden === 0;
  const count =
    t(isWhole ? 'values.all' : 'values.atLeast', { n: searchHits.hits.length }) +
    t('edited', { n: searchHits.rows.length - searchHits.hits.length });
  const folder = useHitFolder(searchHits.rows, searchHits.searchKey);
  return (
    <Results
      search={search}
      mark={search.query}
      hits={searchHits.rows}
      folder={folder}
      isSearching={isSearching}
      status={isSearching ? t('values.reading', { n: job?.done ?? 0 }) : fault ? '' : count}
      action={<ReplaceButton {...{ job, search, found: searchHits, onAgain }} />}
      onShow={setInView}
    >
      <FaultNote fault={fault ?? (job?.state === 'done' ? null : job?.fault) ?? null} />
      <ErrorNote error={searchHits.error} />
      {isSearching || job?.state === 'done' ? null : <Button onClick={onAgain}>{t('again')}</Button>}
      {hidden > 0 ? <p>{t('values.hidden', { n: hidden })}</p> : null}
      {job && searchHits.hasGap ? <GapNote job={job} onAgain={onAgain} /> : null}
    </Results>
  );
}

interface ResultsProps extends HitTableProps {
  readonly status: string;
  readonly action: ReactNode;
  /** Notes on what the results lack. */
  readonly children: ReactNode;
}

/** The tree of the hits and, until the user opens a znode, their table in its place. A phone has only the table. */
function Results({ status, action, children, onShow, ...table }: ResultsProps) {
  const t = useSearchTexts();
  const navigate = useNavigate();
  const copyPaths = useCopyPaths();
  const isPhone = useIsPhone();
  const slot = useStore(resultsSlot, (state) => state);
  const {
    search: { within },
    path,
    go,
  } = useTreeParams();
  const { hits, mark } = table;
  const [inTable, setInTable] = useState<readonly string[]>([]);
  const [inTree, setInTree] = useState<readonly string[]>([]);
  useEffect(() => onShow([...new Set([...inTable, ...inTree])]), [onShow, inTable, inTree]);
  const isLeaf = useNode(path).data?.stat.numChildren === 0;
  const folder = within ?? (isLeaf ? parentOf(path) : path);
  const advanced = { ...searchOfFilter(mark), under: within };
  const items = [
    { id: 'paths', text: t('copyPaths'), run: () => copyPaths(hits.map((hit) => hit.path)) },
    {
      id: 'advanced',
      text: t('advanced'),
      run: () => navigate({ to: '/c/$conn/search', params: { conn: currentEnsemble }, search: advanced }),
    },
  ];
  const count = (
    <strong role="status" data-testid="matches">
      {status}
    </strong>
  );
  const results = (
    <>
      <header className={`row ${css.head}`}>
        <p>
          {count}
          <span className="soft">{t('below', { path: displayPath(table.folder) })}</span>
        </p>
        {action}
        <Menu variant="quiet" label={t('menu')} face={<Ellipsis size={15} />} items={items} />
      </header>
      <HitTable {...table} empty="" onShow={setInTable} />
    </>
  );
  return (
    <>
      {isPhone ? results : <HitRows key={`${within} ${mark}`} {...table} onShow={setInTree} />}
      {slot && createPortal(results, slot)}
      <div className={`field label ${css.notes}`}>
        {isPhone || slot ? null : (
          <Button title={t('back')} onClick={() => void go({ pane: 'tree' })}>
            <ArrowLeft size={14} />
            {count}
          </Button>
        )}
        {children}
        {folder === '/' ? null : (
          <Checkbox
            className="check"
            checked={within !== undefined}
            onCheck={(isOn) => void go({ within: isOn ? folder : undefined }, true)}
          >
            {t('onlyIn', { path: displayPath(folder) })}
          </Checkbox>
        )}
      </div>
    </>
  );
}

function HitRows({ mark: query, hits, isSearching, onShow, search: body }: HitTableProps) {
  const tree = useTree();
  const { path: cursor, search } = useTreeParams();
  const whole = useSyncExternalStore(tree.model.subscribe, tree.model.rows);
  const [toggled, setToggled] = useState<ReadonlyMap<string, boolean>>(new Map());
  // A znode that is opened from the table gets its row.
  const [followed, setFollowed] = useState('');
  if (search.pane !== 'tree' && followed !== cursor) {
    setFollowed(cursor);
    setToggled(
      new Map([...toggled, ...pathsFromRoot(parentOf(cursor)).map((path) => [path, true] as const)]),
    );
  }
  const [isPointedAt, setPointedAt] = useState(false);
  const held = useHeldRows(hits, {
    keyOf: pathOf,
    inUse: isPointedAt && !isSearching ? Infinity : -1,
    resetKey: String(isSearching),
  }).rows;
  const rows = useMemo(() => {
    const present = new Set(hits.map(({ path }) => path));
    const gone = held.filter(({ path }) => !present.has(path));
    return searchResultRows({ text: query, hits, gone, toggled, whole });
  }, [query, hits, held, toggled, whole]);
  const dispatch = useTreeDispatch(rows, (path, isOpen) => {
    setToggled((current) => new Map(current).set(path, isOpen));
    if (isOpen) void tree.reveal(path).then(() => tree.open(path));
  });
  const select = useSetSelection();
  const faultText = useFaultText();
  // Hits that were never in view must be read before they can be ticked.
  const onAction = (next: TreeAction): void => {
    const isAll = next.type === 'tick' && next.by === 'all';
    if (!isAll) dispatch(next);
    const unseen = hits
      .filter(({ path }) => isAll || selectionStore.get().checked.get(path)?.facts === null)
      .map(rowOf);
    if (unseen.length === 0) return;
    select(withRows(selectionStore.get(), unseen, false));
    readUnread(body, unseen).then(
      (read) => select(withRows(selectionStore.get(), read, true)),
      (error: unknown) => showToast(faultText(faultOf(error)).meaning),
    );
  };
  const [shown, setShown] = useState('');
  useEffect(() => onShow(shown === '' ? [] : shown.split('\n')), [onShow, shown]);
  const show = (paths: readonly string[]): void => {
    const wanted = new Set(paths);
    const inView = rows.filter(({ path }) => wanted.has(path));
    tree.show(inView.flatMap((row) => ('hit' in row ? [] : row.path)));
    setShown(inView.flatMap((row) => ('hit' in row && row.hit ? row.path : [])).join('\n'));
  };
  return (
    <div
      className={css.rows}
      onPointerMove={() => setPointedAt(true)}
      onPointerLeave={() => setPointedAt(false)}
    >
      <TreeRows rows={rows} cursor={cursor} onAction={onAction} onShow={show} />
    </div>
  );
}
