import { useNavigate, useSearch } from '@tanstack/react-router';
import type { JobItem, JobView } from '@vivarium/contract';
import { ArrowDownToLine } from 'lucide-react';
import { useEffect, useMemo, useRef, useState } from 'react';
import { compareMutation } from '../../../shared/api/transfer.ts';
import { WriteButton } from '../../../shared/guard/write-button.tsx';
import { JobProgress } from '../../../shared/jobs/job-progress.tsx';
import { useJob, useJobItems, useJobSubmit } from '../../../shared/jobs/use-job.ts';
import { useStore } from '../../../shared/store.ts';
import { editedPaths } from '../../../shared/stores/drafts.ts';
import { useStream } from '../../../shared/stores/stream-store.ts';
import { Details, ListPage } from '../../../shared/ui/layout/list-page.tsx';
import { Heading } from '../../../shared/ui/layout/page-heading.tsx';
import { usePageTitle } from '../../../shared/ui/layout/page-title.ts';
import { Pane } from '../../../shared/ui/layout/pane.tsx';
import { FaultNote } from '../../../shared/ui/notes/fault-note.tsx';
import type { CompareSearch } from '../../../shared/url/compare-search.ts';
import { TextFilter } from '../children/filter-bar.tsx';
import { SaveBar } from '../save/save-bar.tsx';
import { ApplyDialog } from './apply-dialog.tsx';
import css from './compare.module.css';
import { CompareForm, type ComparisonSides } from './compare-form.tsx';
import { DifferenceDetail } from './difference-detail.tsx';
import { DifferenceList } from './difference-list.tsx';
import { useCompareTexts } from './en.ts';
import { exclusionsOf, filterDifferences } from './filter-differences.ts';
import { useEnsembleNames } from './use-sides.ts';

const NO_PATHS: ReadonlySet<string> = new Set();

/** Compares two subtrees, and applies chosen differences to this ensemble. */
export function ComparePage() {
  const t = useCompareTexts();
  const search: CompareSearch = useSearch({ from: '/c/$conn/compare', shouldThrow: false }) ?? {};
  const navigate = useNavigate({ from: '/c/$conn/compare' });
  const { submit, fault } = useJobSubmit(compareMutation, { isConcurrent: true });
  const job = useJob(search.job ?? null);
  const { path = '/', other, ensemble } = search;
  const compared = other === undefined ? null : { path, other, ...(ensemble && { ensemble }) };
  const start = (sides: ComparisonSides, replace = false, node?: string): void => {
    const { other: otherPath, ...rest } = sides;
    void submit(
      { ...rest, otherPath },
      {
        onSuccess: (started) =>
          navigate({
            search: ({ has }) => ({
              ...sides,
              ...(node && { node }),
              ...(has && { has }),
              job: started.job.id,
            }),
            replace,
          }),
      },
    );
  };
  // A link names a comparison without a job, or with one that the server has dropped or that is somebody else's.
  const isKnown = useStream((state) => state.ensemble !== null);
  const followed = useRef('');
  useEffect(() => {
    const key = JSON.stringify(compared);
    if (!isKnown || job !== undefined || compared === null || followed.current === key) return;
    followed.current = key;
    start(compared, true, search.node);
  });
  // The selection outlasts a repeated comparison of the same sides.
  const sidesKey = JSON.stringify([path, other, ensemble]);
  const [selection, setSelection] = useState({ sidesKey, paths: NO_PATHS });
  const choose = (paths: ReadonlySet<string>): void => setSelection({ sidesKey, paths });
  // Saved lines change what differs.
  const hasDrafts = useStore(editedPaths, (paths) => paths.size > 0);
  const hadDrafts = useRef(hasDrafts);
  useEffect(() => {
    if (hadDrafts.current && !hasDrafts && compared !== null) start(compared, true, search.node);
    hadDrafts.current = hasDrafts;
  });
  usePageTitle(t('title'));
  return (
    <>
      <Heading>{t('title')}</Heading>
      <div className={`column ${css.page}`}>
        <Pane title={t('title')} head={null} className={css.form}>
          <CompareForm key={sidesKey} search={search} onStart={start} />
          {job === undefined ? <p className="note">{t('hint')}</p> : null}
          <FaultNote fault={fault} />
        </Pane>
        {job === undefined || compared === null ? null : (
          <Result
            key={job.id}
            job={job}
            compared={compared}
            node={search.node}
            onOpen={(node) => void navigate({ search: { ...search, node }, replace: true })}
            filter={search.has ?? ''}
            onFilter={(has) => void navigate({ search: { ...search, has }, replace: true })}
            selected={selection.sidesKey === sidesKey ? selection.paths : NO_PATHS}
            onChoose={choose}
            onWritten={() => {
              choose(NO_PATHS);
              start(compared, true);
            }}
          />
        )}
        <SaveBar />
      </div>
    </>
  );
}

interface ResultProps {
  readonly job: JobView;
  readonly compared: ComparisonSides;
  readonly node: string | undefined;
  readonly onOpen: (path: string | undefined) => void;
  readonly filter: string;
  readonly onFilter: (filter: string) => void;
  readonly selected: ReadonlySet<string>;
  readonly onChoose: (paths: ReadonlySet<string>) => void;
  readonly onWritten: () => void;
}

function Result({
  job,
  compared,
  node,
  onOpen,
  filter,
  onFilter,
  selected,
  onChoose,
  onWritten,
}: ResultProps) {
  const t = useCompareTexts();
  const items = useJobItems(job);
  const names = useEnsembleNames(compared);
  const rows = useMemo(() => filterDifferences(items, job.path, filter), [items, job.path, filter]);
  // A row that the filter hides is never applied.
  const chosen = new Set(rows.flatMap(({ path }) => (selected.has(path) ? path : [])));
  const [isApplying, setApplying] = useState(false);
  const shown: JobItem | undefined = items.find(({ path }) => path === node);
  const close = () => onOpen(undefined);
  const apply = (
    <WriteButton
      icon={ArrowDownToLine}
      path={[...chosen][0] ?? job.path}
      variant="primary"
      disabled={chosen.size === 0 || job.state !== 'done'}
      onWrite={() => setApplying(true)}
    >
      {names === null ? t('apply', { n: chosen.size }) : t('apply.to', { n: chosen.size, name: names.here })}
    </WriteButton>
  );
  return (
    <>
      <ListPage current={shown?.path} onClose={close} isWide>
        <Pane title={t('list')} end={apply}>
          <div className={`column ${css.body}`}>
            <JobProgress job={job} />
            <TextFilter text={filter} onText={onFilter} label={t('filter')} hint={t('filter.hint')} />
            <DifferenceList
              job={job}
              compared={compared}
              items={rows}
              isComplete={job.endedAtMs !== null && items.length === job.items}
              shown={node}
              chosen={chosen}
              onChoose={onChoose}
              onOpen={onOpen}
            />
          </div>
        </Pane>
        {shown === undefined ? null : (
          <Details title={t('detail')} label={t('column.aspects')} testId="difference" onClose={close}>
            <div className={`column ${css.body}`}>
              <DifferenceDetail
                key={shown.path}
                job={job.id}
                compared={compared}
                item={shown}
                excluded={exclusionsOf(filter)}
                onDeleted={onWritten}
              />
            </div>
          </Details>
        )}
      </ListPage>
      {isApplying ? (
        <ApplyDialog
          job={job.id}
          compared={compared}
          paths={[...chosen]}
          excluded={exclusionsOf(filter)}
          onClose={(hasWritten) => (hasWritten ? onWritten() : setApplying(false))}
        />
      ) : null}
    </>
  );
}
