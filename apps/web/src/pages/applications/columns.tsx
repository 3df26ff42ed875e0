import type {
  ApplicationDetails,
  BacklogRow,
  ProcessRow,
  ProcessState,
  UnitRow,
  UnitStatus,
} from '@vivarium/contract';
import { forgetMutation } from '../../shared/api/application-page.ts';
import { useSubmit } from '../../shared/api/use-submit.ts';
import { useLocalText } from '../../shared/health/finding-parts.tsx';
import { formatBytes, formatCount, formatTimestamp } from '../../shared/i18n/format.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { spanText } from '../../shared/i18n/span-text.ts';
import { escapeInvisible } from '../../shared/path.ts';
import { useRightDisabledReason } from '../../shared/stores/disabled-reason.ts';
import { useSessionId } from '../../shared/stores/session-ids.ts';
import { Button } from '../../shared/ui/controls/button.tsx';
import { SessionName } from '../../shared/ui/links/links.tsx';
import { showDoneToast, showToast } from '../../shared/ui/overlays/toast.ts';
import { type Column, UnknownValue } from '../../shared/ui/table/table.tsx';
import { usePastMoment } from '../../shared/url/past-moment.ts';
import css from './applications.module.css';
import {
  CopyName,
  GLYPH,
  nameColumn,
  State,
  type Tone,
  textColumn,
  useOwnColumns,
  useTimeText,
  widthOf,
} from './cells.tsx';
import { useApplicationsTexts } from './en.ts';

const TONE_OF_PROCESS: Readonly<Record<ProcessState, Tone>> = {
  live: 'working',
  starting: 'recovering',
  disabled: 'disabled',
  gone: 'down',
  unknown: 'unknown',
};

const TONE_OF_UNIT: Readonly<Record<UnitStatus, Tone>> = {
  noCopy: 'down',
  noLeader: 'down',
  noProvider: 'down',
  degraded: 'behind',
  unknown: 'unknown',
  ok: 'working',
  idle: 'working',
};

export function useProcessColumns(
  details: ApplicationDetails,
  rows: readonly ProcessRow[],
): Column<ProcessRow>[] {
  const t = useTranslate();
  const tApplications = useApplicationsTexts();
  const local = useLocalText();
  const idOf = useSessionId();
  const timeText = useTimeText();
  const isLive = usePastMoment() === null;
  const { id, processes, units } = details;
  const own = useOwnColumns(processes?.columns ?? [], rows);
  if (processes === null) return [];
  const isLeading = ({ state, leads }: ProcessRow) => state === 'live' && leads.length > 0;
  const stateText = (row: ProcessRow) =>
    isLeading(row) ? row.leads.map(local).join(t('between.items')) : tApplications(`process.${row.state}`);
  const mayForget = (row: ProcessRow) => isLive && row.canForget;
  const connection = ({ session, member }: ProcessRow) => member ?? (session && idOf(session));
  const columns: (Column<ProcessRow> | false)[] = [
    nameColumn(local(processes.heading), rows),
    rows.some(({ role }) => role !== null) &&
      textColumn(tApplications('role'), rows, ({ role }) => role && local(role)),
    {
      ...textColumn(tApplications('state'), rows, stateText),
      cell: (row) => (
        <>
          <State tone={isLeading(row) ? 'leader' : TONE_OF_PROCESS[row.state]}>{stateText(row)}</State>
          {mayForget(row) ? <Forget id={id} process={row.name} /> : null}
        </>
      ),
      width: widthOf(
        rows.map(
          (row) => `${GLYPH}${stateText(row)}${mayForget(row) ? `${GLYPH}${tApplications('forget')}` : ''}`,
        ),
      ),
    },
    ...own,
    {
      ...textColumn(
        tApplications(rows.some(({ member }) => member !== null) ? 'member' : 'session'),
        rows,
        connection,
      ),
      cell: (row) =>
        row.session === null ? (
          <UnknownValue />
        ) : (
          <SessionName session={row.session}>{connection(row)}</SessionName>
        ),
      title: ({ session }) =>
        session === null ? undefined : tApplications('session.open', { session: idOf(session) }),
    },
    {
      ...textColumn(tApplications('since'), rows, ({ sinceMs }) =>
        sinceMs === null ? null : timeText(sinceMs),
      ),
      title: ({ sinceMs }) => (sinceMs === null ? undefined : formatTimestamp(sinceMs)),
      variant: 'mono',
    },
    units !== null && {
      ...textColumn(local(units.title), rows, (row) => (row.units === null ? null : formatCount(row.units))),
      variant: 'number',
    },
  ];
  return columns.filter((column) => column !== false);
}

function Forget({ id, process }: { readonly id: string; readonly process: string }) {
  const t = useApplicationsTexts();
  const disabledReason = useRightDisabledReason('operate');
  const { submit, isPending } = useSubmit(forgetMutation);
  const name = escapeInvisible(process);
  const forget = () =>
    submit(
      { id, process },
      {
        onSuccess: () => showDoneToast(t('forget.done', { name })),
        onError: ({ code }) => showToast(t('forget.failed', { name, code })),
      },
    );
  return (
    <Button
      variant="quiet"
      className={css.forget}
      disabled={disabledReason !== null || isPending}
      title={disabledReason ?? t('forget.hint', { name })}
      onClick={() => void forget()}
    >
      {t('forget')}
    </Button>
  );
}

export function useUnitColumns({ units }: ApplicationDetails, rows: readonly UnitRow[]): Column<UnitRow>[] {
  const t = useApplicationsTexts();
  const local = useLocalText();
  const own = useOwnColumns(units?.columns ?? [], rows);
  if (units === null) return [];
  const part = ({ part }: UnitRow) => (part === null ? null : escapeInvisible(part));
  const live = ({ instances }: UnitRow): string | null => {
    if (instances === undefined) return null;
    const { working: n, total: all } = instances;
    return n === all ? formatCount(n) : t('instances.some', { n, all });
  };
  return [
    nameColumn(local(units.name), rows),
    ...(units.part === null
      ? []
      : [{ ...textColumn(local(units.part), rows, part), variant: 'mono' } as const]),
    ...(units.areServices
      ? [{ ...textColumn(t('instances.live'), rows, live), variant: 'number' } as const]
      : []),
    {
      head: t('state'),
      cell: ({ status, statusText }) => <State tone={TONE_OF_UNIT[status]}>{local(statusText)}</State>,
      fit: 'wrap',
      width: widthOf([t('state'), ...rows.map(({ statusText }) => GLYPH + local(statusText))]),
    },
    {
      head: local(units.copies),
      fit: 'wrap',
      cell: ({ copies, moreCopies }) =>
        copies.length === 0 ? (
          <UnknownValue />
        ) : (
          <span className={`row ${css.copies}`}>
            {copies.map((copy, nth) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: a process can hold several copies of a unit.
              <CopyName key={nth} {...copy} />
            ))}
            {moreCopies === 0 ? null : <span className="soft">{t('copies.more', { n: moreCopies })}</span>}
          </span>
        ),
    },
    ...own,
  ];
}

export function useBacklogColumns(
  { readAtMs }: ApplicationDetails,
  rows: readonly BacklogRow[],
): Column<BacklogRow>[] {
  const t = useTranslate();
  const tApplications = useApplicationsTexts();
  const local = useLocalText();
  const past = usePastMoment();
  // The age of an item in the past is unknown if the time of that tree is.
  const nowMs = past === null ? readAtMs : past.atMs;
  const waitingText = ({ waiting, isBytes }: BacklogRow) =>
    waiting === null ? null : isBytes ? formatBytes(waiting, t) : formatCount(waiting);
  const stateText = ({ stopped, isProblem }: BacklogRow) =>
    stopped === null ? (isProblem ? tApplications('backlog.behind') : '') : local(stopped);
  const { width: _, ...name } = nameColumn(tApplications('backlog'), rows);
  const state: Column<BacklogRow> = {
    ...textColumn(tApplications('state'), rows, (row) => stateText(row)),
    cell: (row) => (stateText(row) === '' ? null : <State tone="behind">{stateText(row)}</State>),
    width: widthOf(
      rows.map((row) => GLYPH + stateText(row)),
      180,
    ),
  };
  return [
    name,
    ...(rows.some((row) => stateText(row) !== '') ? [state] : []),
    { ...textColumn(tApplications('backlog.waiting'), rows, waitingText), variant: 'number' },
    {
      ...textColumn(tApplications('backlog.oldest'), rows, ({ oldestMs }) =>
        oldestMs === null || nowMs === null ? null : spanText(nowMs - oldestMs, tApplications),
      ),
      variant: 'number',
      // The text changes with each refresh.
      width: 112,
    },
  ];
}
