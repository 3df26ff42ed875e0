import type { JobItem, JobView } from '@vivarium/contract';
import { type ReactNode, useMemo } from 'react';
import { useJobTexts } from '../../../shared/jobs/en.ts';
import { whatName } from '../../../shared/jobs/job-labels.ts';
import { compareNames, escapeInvisible } from '../../../shared/path.ts';
import { LongTable } from '../../../shared/ui/table/long-table.tsx';
import type { RowSelection } from '../../../shared/ui/table/table.tsx';
import { ZnodeName } from '../../../shared/ui/text/name.tsx';
import css from './compare.module.css';
import type { ComparisonSides } from './compare-form.tsx';
import { useCompareTexts } from './en.ts';
import { relativePath } from './filter-differences.ts';
import { RowDiff } from './line-differences.tsx';
import { useEnsembleNames } from './use-sides.ts';

const SIGNS: Readonly<Record<string, string>> = { onlyHere: '−', onlyOther: '+', differs: '≠' };
const ASPECTS = ['data', 'null', 'acl', 'counter', 'kind', 'MASKED', 'HASH_HIDDEN', 'NOAUTH'] as const;

/** A row reads both values to show their diff, unless one is larger than this. */
const DIFFED_BYTES_MAX = 65_536;

interface DifferenceListProps {
  readonly job: JobView;
  readonly compared: ComparisonSides;
  /** The items that match the filter. */
  readonly items: readonly JobItem[];
  readonly isComplete: boolean;
  readonly shown: string | undefined;
  readonly chosen: ReadonlySet<string>;
  readonly onChoose: (paths: ReadonlySet<string>) => void;
  readonly onOpen: (path: string) => void;
}

/** Lists the differences, each with a check box if it can be applied. */
export function DifferenceList({
  job,
  compared,
  items,
  isComplete,
  shown,
  chosen,
  onChoose,
  onOpen,
}: DifferenceListProps) {
  const t = useCompareTexts();
  const tJob = useJobTexts();
  const names = useEnsembleNames(compared);
  // Sort only the complete list, so that no row moves while results arrive.
  const rows = useMemo(
    () => (isComplete ? items.toSorted((a, b) => compareNames(a.path, b.path)) : items),
    [items, isComplete],
  );
  const canApply = ({ what, path, detail }: JobItem): boolean =>
    what === 'onlyOther' ||
    (what === 'onlyHere' && path !== job.path) ||
    (what === 'differs' && detail?.includes('kind') !== true);
  // A delete must be selected on purpose, so "Select all" leaves it out.
  const applicable = rows.filter((row) => canApply(row) && row.what !== 'onlyHere').map(({ path }) => path);
  const whatOf = ({ what }: JobItem): string =>
    names === null || !what.startsWith('only')
      ? whatName(what, tJob)
      : t('onlyIn', { name: what === 'onlyHere' ? names.here : names.there });
  const aspectsOf = ({ detail, nodes }: JobItem): string =>
    nodes === null
      ? ASPECTS.filter((each) => detail?.includes(each) && !(each === 'data' && detail.includes('null')))
          .map((each) => t(`aspect.${each}`))
          .join(' · ')
      : t('nodes', { n: nodes });
  const detailsOf = (item: JobItem): ReactNode => {
    const { what, path, detail, bytes } = item;
    if (
      what !== 'differs' ||
      !detail?.includes('data') ||
      detail.includes('null') ||
      (bytes ?? 0) > DIFFED_BYTES_MAX
    )
      return aspectsOf(item);
    return (
      <>
        {detail === 'data' ? null : `${aspectsOf(item)} · `}
        <RowDiff job={job.id} compared={compared} path={path}>
          {detail === 'data' ? aspectsOf(item) : null}
        </RowDiff>
      </>
    );
  };
  const selection: RowSelection<JobItem> = {
    all: chosen.size === 0 ? 'none' : applicable.every((path) => chosen.has(path)) ? 'all' : 'some',
    isByBoxOnly: true,
    allLabel: t('all'),
    label: ({ path }) => t('choose', { path: escapeInvisible(path) }),
    has: ({ path }) => chosen.has(path),
    isLocked: (item) => !canApply(item),
    onAll: (isOn) => onChoose(new Set(isOn && isComplete ? [...chosen, ...applicable] : [])),
    onToggle: (_, item) => {
      const next = new Set(chosen);
      if (!next.delete(item.path) && canApply(item)) next.add(item.path);
      onChoose(next);
    },
    onRange: (from, to) => {
      const range = rows.slice(Math.min(from, to), Math.max(from, to) + 1).filter(canApply);
      onChoose(new Set([...chosen, ...range.map(({ path }) => path)]));
    },
  };
  return (
    <>
      <LongTable
        label={t('list')}
        rows={rows}
        rowKey={({ path }) => path}
        rowData={({ path, what }) => ({ 'data-path': path, 'data-what': what })}
        current={shown}
        selection={selection}
        className={css.rows}
        isFlush
        empty={job.state === 'done' && isComplete ? t(job.items === 0 ? 'equal' : 'filter.none') : ''}
        onOpen={({ path }) => onOpen(path)}
        onMove={({ path }) => onOpen(path)}
        columns={[
          {
            head: t('detail'),
            cell: ({ path }) => <ZnodeName of={relativePath(path, job.path)} />,
            title: ({ path }) => escapeInvisible(path),
            variant: 'mono',
          },
          {
            head: t('column.what'),
            width: names === null ? 130 : 170,
            title: whatOf,
            cell: (item) => (
              <>
                <span aria-hidden="true">{SIGNS[item.what] ?? '?'}</span> {whatOf(item)}
              </>
            ),
          },
          { head: t('column.aspects'), hideBelow: 480, cell: detailsOf },
        ]}
      />
      {job.itemsFound > job.items ? (
        <p>{tJob('items.cut', { shown: job.items, all: job.itemsFound })}</p>
      ) : null}
    </>
  );
}
