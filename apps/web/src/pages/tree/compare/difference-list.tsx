import type { JobItem, JobView } from '@vivarium/contract';
import { useMemo } from 'react';
import { useJobTexts } from '../../../shared/jobs/en.ts';
import { whatName } from '../../../shared/jobs/job-labels.ts';
import { compareNames, escapeInvisible } from '../../../shared/path.ts';
import { ZnodeName } from '../../../shared/ui/name.tsx';
import { LongTable } from '../../../shared/ui/table/long-table.tsx';
import type { RowSelection } from '../../../shared/ui/table/table.tsx';
import css from './compare.module.css';
import { useCompareTexts } from './en.ts';

const SIGNS: Readonly<Record<string, string>> = { onlyHere: '−', onlyOther: '+', differs: '≠' };
const ASPECTS = ['data', 'acl', 'counter', 'kind', 'MASKED', 'NOAUTH'] as const;

const canApply = ({ what, detail }: JobItem): boolean =>
  what === 'onlyOther' || (what === 'differs' && detail?.includes('kind') !== true);

/** Returns a path without the compared root, which all rows share. The root itself keeps its path. */
const relative = (path: string, root: string): string =>
  path === root ? path : path.slice(root === '/' ? 1 : root.length + 1);

interface DifferenceListProps {
  readonly job: JobView;
  readonly items: readonly JobItem[];
  readonly shown: string | undefined;
  readonly chosen: ReadonlySet<string>;
  readonly onChoose: (paths: ReadonlySet<string>) => void;
  readonly onOpen: (path: string) => void;
}

/** Lists the differences, each with a check box if it can be applied. */
export function DifferenceList({ job, items, shown, chosen, onChoose, onOpen }: DifferenceListProps) {
  const t = useCompareTexts();
  const tJob = useJobTexts();
  // Sort only the complete list, so that no row moves while results arrive.
  const isComplete = job.endedAtMs !== null && items.length === job.items;
  const rows = useMemo(
    () => (isComplete ? items.toSorted((a, b) => compareNames(a.path, b.path)) : items),
    [items, isComplete],
  );
  const applicable = rows.filter(canApply).map(({ path }) => path);
  const aspectsOf = ({ detail, nodes }: JobItem): string =>
    nodes === null
      ? ASPECTS.filter((each) => detail?.includes(each))
          .map((each) => t(`aspect.${each}`))
          .join(' · ')
      : t('nodes', { n: nodes });
  const selection: RowSelection<JobItem> = {
    all: chosen.size === 0 ? 'none' : chosen.size === applicable.length ? 'all' : 'some',
    isByBoxOnly: true,
    allLabel: t('all'),
    label: ({ path }) => t('choose', { path: escapeInvisible(path) }),
    has: ({ path }) => chosen.has(path),
    isLocked: (item) => !canApply(item),
    onAll: (isOn) => onChoose(new Set(isOn && isComplete ? applicable : [])),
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
        empty={job.state === 'done' && job.items === 0 ? t('equal') : ''}
        onOpen={({ path }) => onOpen(path)}
        columns={[
          {
            head: t('detail'),
            cell: ({ path }) => <ZnodeName of={relative(path, job.path)} />,
            title: ({ path }) => escapeInvisible(path),
            variant: 'mono',
          },
          {
            head: t('column.what'),
            width: 110,
            cell: ({ what }) => (
              <>
                <span aria-hidden="true">{SIGNS[what] ?? '?'}</span> {whatName(what, tJob)}
              </>
            ),
          },
          { head: t('column.aspects'), hideBelow: 640, width: 150, cell: aspectsOf, title: aspectsOf },
        ]}
      />
      {job.itemsFound > job.items ? (
        <p>{tJob('items.cut', { shown: job.items, all: job.itemsFound })}</p>
      ) : null}
    </>
  );
}
