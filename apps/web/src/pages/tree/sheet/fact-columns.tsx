import { formatAge, formatBytes, formatCount, formatTimestamp } from '../../../shared/i18n/format.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { useStore } from '../../../shared/store.ts';
import { useClockValue } from '../../../shared/stores/clock.ts';
import { useDraftOf } from '../../../shared/stores/drafts.ts';
import { SessionName } from '../../../shared/ui/links/links.tsx';
import { toast } from '../../../shared/ui/overlays/toast.ts';
import type { Column } from '../../../shared/ui/table/table.tsx';
import { UnknownValue } from '../../../shared/ui/table/table-line.tsx';
import { useChildrenTexts } from '../children/en.ts';
import { useConflict } from '../save/conflicts.ts';
import { rejectedDrafts } from '../save/save-state.ts';
import { useWaitingChange } from '../save/waiting-saves.ts';
import css from './sheet.module.css';
import type { SheetRow } from './sheet-row.ts';

/** Returns those of the columns after the value that are named. Their ids are those by which the server sorts. */
export function useFactColumns(shown: readonly unknown[]): Column<SheetRow>[] {
  const t = useChildrenTexts();
  const tCommon = useTranslate();
  const time = { width: 92, className: css.time };
  const all = {
    size: { variant: 'number', width: 92, cell: ({ facts }) => facts && formatBytes(facts.bytes, tCommon) },
    children: { variant: 'number', width: 80, cell: ({ facts }) => facts && formatCount(facts.children) },
    owner: {
      width: 156,
      cell: ({ path, facts }) => facts?.owner && <SessionName session={facts.owner} owns={path} />,
    },
    created: { ...time, cell: ({ facts }) => <Age ms={facts?.createdMs} /> },
    changed: { ...time, hint: t('changedHint'), cell: (row) => <Changed row={row} /> },
  } satisfies Record<string, Omit<Column<SheetRow>, 'head'>>;
  const ids = (Object.keys(all) as (keyof typeof all)[]).filter((id) => shown.includes(id));
  return ids.map((id) => ({ id, head: t(`column.${id}`), ...all[id] }));
}

function Changed({ row: { path, facts } }: { readonly row: SheetRow }) {
  const t = useChildrenTexts();
  const draft = useDraftOf(path);
  const conflict = useConflict(path, draft);
  const isRejected = useStore(rejectedDrafts, (all) => draft !== undefined && all.has(draft));
  const blocksUndo = useStore(toast, (state) => state?.path === path);
  const isWaiting = useWaitingChange(path) !== undefined;
  if (draft === undefined && isWaiting) return <span className={css.unsaved}>{t('edit.waiting')}</span>;
  if (draft === undefined && blocksUndo) return <span className={css.error}>{t('edit.blocksUndo')}</span>;
  if (draft === undefined) return <Age ms={facts?.modifiedMs} />;
  if (conflict === null && !isRejected) return <span className={css.unsaved}>{t('edit.unsaved')}</span>;
  return <span className={css.error}>{t(conflict === null ? 'edit.rejected' : 'edit.conflict')}</span>;
}

function Age({ ms = 0 }: { readonly ms: number | undefined }) {
  const t = useTranslate();
  // A column of running seconds would distract.
  const age = useClockValue((nowMs) => formatAge(nowMs - ms < 60_000 ? 0 : nowMs - ms, t));
  // ZooKeeper's own znodes have no times.
  return ms <= 0 ? <UnknownValue /> : <span title={formatTimestamp(ms)}>{age}</span>;
}
