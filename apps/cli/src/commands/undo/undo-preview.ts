import { inParallel, translate, UNDO_EN, UNDO_JOB_EN, undoWritesText } from '@vivarium/base';
import { COUNTER_STEPS_MAX, type UndoView } from '@vivarium/contract';
import type { CommandApi } from '../../client/command-api.ts';
import { diffLines, type ReportRow, textOf } from '../import/import-report.ts';

export const t = translate({ ...UNDO_EN, ...UNDO_JOB_EN });

const READS_IN_FLIGHT = 4;
const OPS = {
  create: 'create',
  setData: 'change',
  delete: 'delete',
  setACL: 'change',
  setQuota: 'change',
} as const;
const PARTS: Readonly<Record<string, string>> = { setACL: 'its ACL', setQuota: 'its quota' };

/** Returns the listed writes of an undo, as the rows of a plan. */
export function previewRows(
  api: CommandApi,
  { id, steps }: UndoView,
  showsValues: boolean,
): Promise<ReportRow[]> {
  return inParallel(steps, READS_IN_FLIGHT, async ({ op, path, isSkipped, isWider }): Promise<ReportRow> => {
    if (isSkipped) return { op: 'skip', path, warnings: [], reason: t('step.skipped') };
    const row = { op: OPS[op], path, warnings: isWider ? (['wider'] as const) : [], reason: PARTS[op] };
    return showsValues && row.reason === undefined ? { ...row, ...(await valuesOf(api, id, path)) } : row;
  });
}

async function valuesOf(
  api: CommandApi,
  id: string,
  path: string,
): Promise<Pick<ReportRow, 'diff' | 'reason'>> {
  if (api.isSecret(path)) return { reason: 'masked' };
  const { data } = await api.get('GET /api/undo/values', { id, path });
  if (data === null) return {};
  if (data.withheld !== null)
    return { reason: data.withheld === 'masked' ? 'masked' : 'not readable with these credentials' };
  const [written, restored] = [textOf(data.after ?? ''), textOf(data.before ?? '')];
  if (written === null || restored === null) return { reason: 'binary' };
  const diff = diffLines(written, restored);
  return data.after === undefined && data.change !== 'deleted'
    ? { diff, reason: t('values.noAfter') }
    : { diff };
}

/** Returns the sentences of the page's Undo dialog. */
export function previewNotes(view: UndoView): string[] {
  const { writes, steps, unmasked, wider, lost, isFinal, missingParents, restoredParents, counters } = view;
  const notes = [undoWritesText(view, t)];
  if (writes > steps.length) notes.push(t('more', { n: steps.length }));
  if (view.isUnchecked) notes.push(t('unchecked'));
  if (unmasked) notes.push(t('warn.unmasked', { n: unmasked }));
  if (wider) notes.push(t('wider', { n: wider }));
  if (lost) notes.push(t('says.undoLost', { n: lost }));
  if (isFinal) notes.push(t('final'));
  if (missingParents)
    notes.push(`${t(lost ? 'lostParents' : 'missingParents')} ${missingParents.join(', ')}`);
  if (restoredParents) notes.push(`${t('restoredParents')} ${restoredParents.join(', ')}`);
  if (counters?.lost)
    notes.push(
      `${t('loss.counters.undo', { n: counters.lost, max: COUNTER_STEPS_MAX })} ${t('loss.counters.effect')} ${counters.lostPaths.join(', ')}`,
    );
  return notes;
}
