import type { ApplicationDetails, BacklogRow, ProcessRow, UnitRow } from '@vivarium/contract';
import { X } from 'lucide-react';
import { type CSSProperties, useState } from 'react';
import type { ApplicationAt } from '../../shared/api/application-page.ts';
import { useLocalText } from '../../shared/health/finding-parts.tsx';
import { escapeInvisible } from '../../shared/path.ts';
import { sourceHas } from '../../shared/source.ts';
import { Button, SegmentedControl } from '../../shared/ui/controls/button.tsx';
import { Pane } from '../../shared/ui/layout/pane.tsx';
import { useSize } from '../../shared/ui/layout/use-size.ts';
import { LongTable, type LongTableProps } from '../../shared/ui/table/long-table.tsx';
import { type Column, Table } from '../../shared/ui/table/table.tsx';
import type { ApplicationsSearch } from '../../shared/url/page-search.ts';
import { usePastMoment } from '../../shared/url/past-moment.ts';
import css from './applications.module.css';
import { Filter, State } from './cells.tsx';
import { ChangesPane } from './changes-pane.tsx';
import { useBacklogColumns, useProcessColumns, useUnitColumns } from './columns.tsx';
import { useApplicationsTexts } from './en.ts';
import { keyOf, type RowHold, type Rows, useRows } from './use-rows.ts';

/** Number of rows that are shown without scrolling. */
const SHORT_ROWS = 8;
/** Least width of a column that has none of its own, such as the copies of a unit, px. */
const FLEXIBLE_PX = 200;
/** Least width of the panes beside the units, px. */
const SIDE_PX = 350;
/** Room for a pane's borders, its scrollbar and its share of the gap, px. */
const FRAME_PX = 24;

interface TablesProps {
  readonly of: ApplicationAt;
  readonly details: ApplicationDetails;
  readonly search: ApplicationsSearch;
  readonly go: (next: ApplicationsSearch) => void;
}

interface PaneProps<Row> extends TablesProps {
  readonly rows: Rows<Row>;
  readonly columns: readonly Column<Row>[];
}

/** Lays out the tables that an application has. The others take the room of one that it lacks. */
export function Tables(props: TablesProps) {
  const { of, details, search } = props;
  const { q, pq, process, only } = search;
  const processes = useRows('processes', of, { q: pq }, details.processes !== null);
  const units = useRows('units', of, { q, process, only }, details.units !== null);
  const backlogs = useRows('backlogs', of, {}, details.backlogs !== null);
  const processColumns = useProcessColumns(details, processes.first);
  const unitColumns = useUnitColumns(details, units.first);
  const backlogColumns = useBacklogColumns(details, backlogs.first);
  const past = usePastMoment();
  // Changes are recorded while an ensemble is watched, and are found by their time.
  const hasChanges = sourceHas('changes') && past?.atMs !== null;
  const [box, { width }] = useSize<HTMLDivElement>({ width: 0, height: 0 });
  const processesPx = useWidest(processColumns);
  const unitsPx = useWidest(unitColumns);
  const backlogsPx = useWidest(details.backlogs === null ? [] : backlogColumns);
  const sidePx = Math.max(SIDE_PX, backlogsPx, processesPx);
  // Tables lie beside each other only if none of them has to scroll sideways for it.
  const leadsWithUnits = details.units?.areServices === true;
  const isStacked = details.units === null || leadsWithUnits || sidePx + unitsPx > width;
  const unitsPane = <UnitsPane {...props} rows={units} columns={unitColumns} />;
  const style = { '--side': `${sidePx}fr`, '--units': `${unitsPx}fr` };
  return (
    <div ref={box} className={css.tables} data-stacked={isStacked} style={style as CSSProperties}>
      {leadsWithUnits ? unitsPane : null}
      <div className={`column ${css.side}`}>
        <ProcessesPane {...props} rows={processes} columns={processColumns} />
        <BacklogsPane {...props} rows={backlogs} columns={backlogColumns} />
        {hasChanges ? <ChangesPane id={of.id} untilMs={past?.atMs ?? null} /> : null}
      </div>
      {leadsWithUnits ? null : unitsPane}
    </div>
  );
}

/** Returns the width that a table's pane needs, px. It never shrinks, so that a filter does not move the panes. */
function useWidest<Row>(columns: readonly Column<Row>[]): number {
  const px = columns.reduce((sum, { width = FLEXIBLE_PX }) => sum + width, FRAME_PX);
  const [widest, setWidest] = useState(px);
  if (px > widest) setWidest(px);
  return widest;
}

interface LinesProps<Row> extends LongTableProps<Row> {
  /** Number of rows without a filter. */
  readonly total: number;
  readonly hold: RowHold;
}

/** Shows a short table whole. A long one scrolls, and holds the order of its rows under the pointer. */
function Lines<Row>({ total, hold, ...table }: LinesProps<Row>) {
  const t = useApplicationsTexts();
  const { rows } = table;
  if (total <= SHORT_ROWS && (rows === undefined || !('onRange' in rows)))
    return <Table {...table} rows={rows} isStacked />;
  return (
    <div
      className={css.lines}
      onPointerMove={({ pointerType }) => pointerType !== 'touch' && hold.begin()}
      onPointerLeave={hold.release}
      onScrollCapture={hold.release}
    >
      <LongTable {...table} isStacked />
      {hold.isBehind ? (
        <Button className={css.behind} onClick={hold.release}>
          {t('behind')}
        </Button>
      ) : null}
    </div>
  );
}

function ProcessesPane({ details: { processes, units }, search, go, rows, columns }: PaneProps<ProcessRow>) {
  const t = useApplicationsTexts();
  const local = useLocalText();
  if (processes === null) return null;
  const { live, gone, total } = processes;
  const title = local(processes.title);
  const choose = ({ name }: ProcessRow) => go({ process: name === search.process ? undefined : name });
  return (
    <Pane
      title={title}
      caption={t('processes', { live, gone, other: total - live - gone })}
      className={total > SHORT_ROWS ? css.long : undefined}
      end={
        (total > SHORT_ROWS || search.pq !== undefined) && (
          <Filter label={t('filter.processes')} value={search.pq} onText={(pq) => go({ pq })} />
        )
      }
    >
      <Lines
        hold={rows.hold}
        total={total}
        {...rows.table}
        label={title}
        columns={columns}
        current={currentKey(rows.first, search.process)}
        rowData={({ state }) => ({ 'data-state': state })}
        empty={t(search.pq === undefined ? 'processes.none' : 'noMatch')}
        onOpen={units !== null ? choose : undefined}
      />
    </Pane>
  );
}

function currentKey(rows: readonly ProcessRow[], name: string | undefined): string | null {
  const row = rows.find((each) => each.name === name);
  return row ? keyOf(row) : null;
}

function BacklogsPane({ details: { backlogs }, rows, columns }: PaneProps<BacklogRow>) {
  const t = useApplicationsTexts();
  if (backlogs === null) return null;
  const { total, problems } = backlogs;
  return (
    <Pane
      title={t('backlogs')}
      caption={total > SHORT_ROWS ? t('backlogs.count', { n: total, problems }) : null}
    >
      <Lines
        hold={rows.hold}
        total={total}
        {...rows.table}
        label={t('backlogs')}
        columns={columns}
        empty={t('backlogs.none')}
      />
    </Pane>
  );
}

function UnitsPane({ details: { units }, search, go, rows, columns }: PaneProps<UnitRow>) {
  const t = useApplicationsTexts();
  const local = useLocalText();
  if (units === null) return null;
  const { q, process, only } = search;
  const title = local(units.title);
  const isNarrowed = q !== undefined || process !== undefined;
  const hasLeaders = rows.first.some(({ copies }) => copies.some(({ state }) => state === 'leader'));
  const head = (
    <header className={`row ${css.head}`}>
      <h2>{title}</h2>
      {isNarrowed && rows.total !== undefined ? (
        <span className="label">{t('matches', { n: rows.total })}</span>
      ) : null}
      {process === undefined ? null : (
        <Button aria-pressed title={t('process.clear')} onClick={() => go({ process: undefined })}>
          <span className="cut">{t('process.only', { name: escapeInvisible(process) })}</span>
          <X size={12} strokeWidth={2} aria-hidden="true" />
        </Button>
      )}
      <Filter label={t('filter.units')} value={q} onText={(text) => go({ q: text })} />
      <SegmentedControl
        label={t('show')}
        value={only ?? 'all'}
        options={[
          { value: 'problems', text: t('show.problems', { n: units.problems }) },
          { value: 'all', text: t('show.all', { n: units.total }) },
        ]}
        onChoose={(next) => go({ only: next === 'all' ? undefined : next })}
      />
    </header>
  );
  return (
    <Pane title={title} head={head} className={units.total > SHORT_ROWS ? css.long : undefined}>
      <Lines
        hold={rows.hold}
        total={units.total}
        {...rows.table}
        label={title}
        columns={columns}
        rowData={({ status }) => ({ 'data-status': status })}
        empty={t(isNarrowed ? 'noMatch' : only === undefined ? 'units.none' : 'units.noProblems')}
      />
      <p className={`row label ${css.legend}`}>
        {hasLeaders ? <State tone="leader">{t('copy.leader')}</State> : null}
        {units.legend === null ? null : <span>{local(units.legend)}</span>}
      </p>
    </Pane>
  );
}
