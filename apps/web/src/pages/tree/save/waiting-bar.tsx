import { useQueryClient } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { JobView, PlanRow } from '@vivarium/contract';
import { replacement } from '@vivarium/values';
import { Clock } from 'lucide-react';
import { useEffect, useEffectEvent } from 'react';
import { cancelJobMutation } from '../../../shared/api/jobs.ts';
import { invalidateNode } from '../../../shared/api/tree.ts';
import { useOfferUndo } from '../../../shared/guard/offer-undo.ts';
import { endOf, failedItemsOf, wroteNothing } from '../../../shared/guard/write-outcome.ts';
import { currentEnsemble } from '../../../shared/http/address.ts';
import { bytesOfBase64 } from '../../../shared/http/bytes.ts';
import { useFaultText } from '../../../shared/i18n/language.ts';
import { useJobTexts } from '../../../shared/jobs/en.ts';
import { countOf, isHeld } from '../../../shared/jobs/job-labels.ts';
import { isComplete } from '../../../shared/jobs/outcome.ts';
import { useJob, useJobSubmit } from '../../../shared/jobs/use-job.ts';
import { displayPath, nameOf } from '../../../shared/path.ts';
import { useStore } from '../../../shared/store.ts';
import { type Draft, type DraftMap, drafts, useDrafts } from '../../../shared/stores/drafts.ts';
import { Button } from '../../../shared/ui/controls/button.tsx';
import { showErrorToast, showToast } from '../../../shared/ui/overlays/toast.ts';
import { useSaveTexts } from './en.ts';
import { prepareChange } from './prepare-change.ts';
import css from './save.module.css';
import { savingDrafts } from './save-state.ts';
import { usePlanRows } from './use-plan-rows.ts';
import { setAside, setAsideDrafts, takeSetAside, waitingRows } from './waiting-saves.ts';

const NAMES_MAX = 5;

/** Shows a save that has been sent and is waiting, and lets its author withdraw it. */
export function WaitingBar({ id }: { readonly id: string }) {
  const t = useSaveTexts();
  const tJob = useJobTexts();
  const faultText = useFaultText();
  const job = useJob(id);
  const { rows, isLoading } = useWaitingRows(id);
  const sentCount = useStore(setAsideDrafts, (all) => all[id]?.drafts.length);
  const { submit: cancel, isPending } = useJobSubmit(cancelJobMutation);
  useAdoptDrafts(id, rows);
  useOutcome(id);
  const n = job?.plan?.nodes ?? sentCount ?? rows.length;
  if (job?.endedAtMs !== null || n === 0) return null;
  const isRequest = isHeld(job);
  const withdraw = (): void => {
    // The tab that sent the save may have been closed.
    if (sentCount === undefined) setAside(id, draftsOfRows(rows));
    void cancel(id, { onError: (fault) => showErrorToast(faultText(fault).meaning) });
  };
  return (
    <div className={css.bar} data-testid="waiting-save">
      <span role="status">
        <Clock size={15} aria-hidden />
        <Link to="/c/$conn/jobs/$id" params={{ conn: currentEnsemble, id }} className={css.count}>
          {t(isRequest ? 'waiting.approval' : 'waiting.write', { n, path: displayPath(job.path) })}
        </Link>
        <span className={`mono ${css.names}`}>
          {rows
            .slice(0, NAMES_MAX)
            .map(({ path }) => displayPath(nameOf(path)))
            .join(', ')}
          {rows.length > NAMES_MAX ? ', …' : ''}
        </span>
      </span>
      <div>
        <Button disabled={isPending || (sentCount === undefined && isLoading)} onClick={withdraw}>
          {isRequest ? tJob('withdraw') : t('withdraw')}
        </Button>
      </div>
    </div>
  );
}

function draftsOfRows(rows: readonly PlanRow[]): DraftMap {
  const rebuilt = new Map<string, Draft>();
  for (const { path, whole, expects } of rows) {
    if (whole === undefined || expects?.czxid == null || expects.version === null) continue;
    const texts = replacement(bytesOfBase64(whole.before), bytesOfBase64(whole.after));
    rebuilt.set(path, { ...texts, baseCzxid: expects.czxid, baseVersion: expects.version });
  }
  return rebuilt;
}

/** Reads the rows of a job's plan, and publishes them for the tables and the editor. */
function useWaitingRows(id: string): { rows: readonly PlanRow[]; isLoading: boolean } {
  const { rows, isLoading } = usePlanRows(id);
  useEffect(() => {
    waitingRows.set(new Map(waitingRows.get()).set(id, rows));
    return () => waitingRows.set(new Map([...waitingRows.get()].filter(([job]) => job !== id)));
  }, [id, rows]);
  return { rows, isLoading };
}

/** Sets aside the drafts that the job is going to write. They are left if the page missed the server's response. */
function useAdoptDrafts(id: string, rows: readonly PlanRow[]): void {
  const all = useDrafts();
  useEffect(() => {
    let isCurrent = true;
    for (const { path, whole } of rows) {
      const draft = all.get(path);
      if (draft === undefined || whole === undefined || savingDrafts.get().has(path)) continue;
      void Promise.resolve(prepareChange(path, draft)).then(({ write }) => {
        if (isCurrent && write?.data === whole.after) setAside(id, new Map([[path, draft]]));
      });
    }
    return () => {
      isCurrent = false;
    };
  }, [id, rows, all]);
}

/** The jobs whose end this page is waiting for. It keeps waiting while the user is on another page. */
const followedJobs = new Set<string>();

/** Reports how the job ended, and brings back its drafts unless they were saved. */
function useOutcome(id: string): void {
  const t = useSaveTexts();
  const tJob = useJobTexts();
  const faultText = useFaultText();
  const queries = useQueryClient();
  const offerUndo = useOfferUndo();
  const report = useEffectEvent(async (job: JobView | null): Promise<void> => {
    followedJobs.delete(id);
    const { drafts: sent, guard } = takeSetAside(id);
    if (job !== null && isComplete(job)) {
      for (const [path] of sent) void invalidateNode(queries, path);
      return offerUndo(tJob('edit.done', { n: countOf(job, 'changed') }), guard && job.undo, guard);
    }
    for (const [path, draft] of sent) if (drafts.get(path) === undefined) drafts.set(path, draft);
    if (job === null || !wroteNothing(job, await failedItemsOf(job)))
      return showErrorToast(t('waiting.unknown'));
    if (job.rejectedBy !== undefined) return showErrorToast(t('waiting.rejected', { who: job.rejectedBy }));
    if (job.state === 'cancelled' || job.wasWaiting) return showToast(t('waiting.canceled'));
    showErrorToast(t('waiting.failed', { reason: job.fault === null ? '' : faultText(job.fault).meaning }));
  });
  useEffect(() => {
    if (followedJobs.has(id)) return;
    followedJobs.add(id);
    void endOf(id).then(report);
  }, [id]);
}
