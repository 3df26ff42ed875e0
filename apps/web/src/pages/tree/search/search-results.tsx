import type { JobView } from '@vivarium/contract';
import { useState } from 'react';
import { formatBytes } from '../../../shared/i18n/format.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { useJobTexts } from '../../../shared/jobs/en.ts';
import { SHORT_ROWS_MAX } from '../../../shared/jobs/item-list.tsx';
import { JobProgress } from '../../../shared/jobs/job-progress.tsx';
import { readable, visible } from '../../../shared/path.ts';
import { sourceHas } from '../../../shared/source.ts';
import { Button } from '../../../shared/ui/button.tsx';
import { Marked } from '../../../shared/ui/marked.tsx';
import { Pane } from '../../../shared/ui/pane.tsx';
import { LongTable } from '../../../shared/ui/table/long-table.tsx';
import { Table } from '../../../shared/ui/table/table.tsx';
import type { CommonProps } from '../../../shared/ui/table/types.ts';
import { ZnodeLink } from '../../../shared/ui/znode-link.tsx';
import { usePastMoment } from '../../../shared/url/past-moment.ts';
import { rowMenu } from '../actions/asked.ts';
import { useCopyPaths, useRowKeys } from '../actions/use-action-keys.ts';
import { factsOf } from '../actions/znode-menu.tsx';
import { useSelect, useSelection } from '../selection/selected.ts';
import { hasPath, NOTHING, withPaths } from '../selection/selection.ts';
import { useSearchTexts } from './en.ts';
import { GapNote, ReplaceButton } from './hit-acts.tsx';
import css from './search.module.css';
import { type Hit, type HitsOptions, useHits } from './use-hits.ts';

const NARROW_PX = 480;

const bytesOf = ({ stat, bytes }: Hit): number | null => stat?.dataLength ?? bytes ?? null;

interface SearchResultsProps extends Pick<HitsOptions, 'search' | 'onAgain'> {
  readonly job: JobView;
  /** Whether the page has shown these results since the job began. */
  readonly wasFollowed: boolean;
  readonly mayReplace: boolean;
}

/** Shows the progress and the results of a search. */
export function SearchResults({ job, search, wasFollowed, mayReplace, onAgain }: SearchResultsProps) {
  const t = useSearchTexts();
  const jt = useJobTexts();
  const tt = useTranslate();
  const copyPaths = useCopyPaths();
  const isPast = usePastMoment() !== null;
  const [inView, setInView] = useState<readonly string[]>([]);
  const found = useHits({ job, search, inView, onAgain });
  const { hits, isLoaded } = found;
  const paths = hits.map(({ path }) => path);
  const List = hits.length > SHORT_ROWS_MAX ? LongTable : Table;
  if (List === Table && paths.join('\n') !== inView.join('\n')) setInView(paths);
  const selecting = useSelecting(hits);
  const mark = job.query ?? '';
  const acts = (
    <>
      {hits.length === 0 ? null : (
        <Button disabled={!isLoaded} onClick={() => copyPaths(paths)}>
          {t('copyPaths')}
        </Button>
      )}
      {mayReplace && search ? <ReplaceButton {...{ job, search, found, onAgain }} /> : null}
    </>
  );
  const wasLeft = !wasFollowed && isLoaded && search !== null && !isPast && sourceHas('changes');
  return (
    <Pane
      title={t('hits')}
      caption={isLoaded && t('listed', { n: hits.length })}
      end={acts}
      className={css.result}
    >
      <div className={css.found}>
        {/* The job's own counts of matches do not follow the changes. */}
        <JobProgress
          job={{ ...job, counts: job.counts.filter(([name]) => name !== 'names' && name !== 'data') }}
        />
        <List<Hit>
          key={job.id}
          label={t('hits')}
          testId="job-items"
          rows={hits.length === 0 && !isLoaded ? undefined : hits}
          rowKey={({ path }) => path}
          rowData={({ what, path }) => ({ 'data-what': what, 'data-path': path, 'data-has-menu': true })}
          {...{ onShow: (shown: readonly Hit[]) => setInView(shown.map(({ path }) => path)) }}
          {...(!isPast && selecting)}
          error={found.error}
          empty={jt('items.noMatch')}
          end={job.itemsFound > job.items && jt('items.cut', { shown: job.items, all: job.itemsFound })}
          columns={[
            {
              head: jt('col.path'),
              look: 'mono',
              fit: 'wrap',
              value: ({ path }) => path,
              cell: ({ path }) => (
                <ZnodeLink path={path} title={visible(path)}>
                  <Marked text={readable(path)} mark={mark} />
                </ZnodeLink>
              ),
            },
            {
              head: t('value'),
              look: 'mono',
              fit: 'wrap',
              cell: ({ detail }) => (
                <Marked text={visible(detail?.replace(/[\r\n\t]+/g, ' ') ?? '')} mark={mark} />
              ),
            },
            {
              head: t('foundIn'),
              width: 120,
              hideBelow: NARROW_PX,
              value: ({ what }) => t(what === 'name' ? 'name' : 'value'),
            },
            {
              head: jt('col.size'),
              look: 'number',
              width: 100,
              hideBelow: NARROW_PX,
              value: bytesOf,
              cell: (hit) => (bytesOf(hit) === null ? '' : formatBytes(bytesOf(hit) ?? 0, tt)),
            },
          ]}
        />
        {found.hasGap || wasLeft ? <GapNote job={job} onAgain={onAgain} /> : null}
      </div>
    </Pane>
  );
}

/** Connects the table of hits to the page's selection and menu. */
function useSelecting(hits: readonly Hit[]): Pick<CommonProps<Hit>, 'selection' | 'onMenu' | 'onKey'> {
  const t = useSearchTexts();
  const selection = useSelection();
  const select = useSelect();
  const onRowKey = useRowKeys();
  const has = ({ path }: Hit): boolean => hasPath(selection, path);
  const isLocked = ({ path }: Hit): boolean => path === '/';
  const put = (rows: readonly Hit[], isOn: boolean): void => {
    const znodes = rows.flatMap((hit) =>
      isLocked(hit) ? [] : { path: hit.path, bytes: bytesOf(hit) ?? Number.NaN },
    );
    select(withPaths(selection, znodes, isOn));
  };
  return {
    onKey: (event, { path }) => onRowKey(event, path),
    onMenu: (hit, at) =>
      rowMenu.set({
        at,
        path: hit.path,
        isOfSelection: has(hit),
        facts: hit.stat ? factsOf(hit.stat) : undefined,
      }),
    selection: {
      all: selection === NOTHING ? 'none' : hits.every((hit) => has(hit) || isLocked(hit)) ? 'all' : 'some',
      allLabel: t('selectAll'),
      label: ({ path }) => t('select', { path: readable(path) }),
      has,
      isLocked,
      onToggle: (_, hit) => put([hit], !has(hit)),
      onRange: (_from, _to, rows) => put(rows(), true),
      onAll: (isOn) => (isOn ? put(hits, true) : select(NOTHING)),
    },
  };
}
