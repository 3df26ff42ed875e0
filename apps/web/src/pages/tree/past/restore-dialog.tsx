import { useQuery } from '@tanstack/react-query';
import type { Fault } from '@vivarium/contract';
import { isText } from '@vivarium/values';
import { useState } from 'react';
import { pastNodeQuery, planRestore, restoreMutation } from '../../../shared/api/past.ts';
import { bytesOfBase64 } from '../../../shared/http/bytes.ts';
import { formatTime } from '../../../shared/i18n/format.ts';
import { useJobTexts } from '../../../shared/jobs/en.ts';
import { countOf, writesOf } from '../../../shared/jobs/job-labels.ts';
import { hasWrites, isAllSame } from '../../../shared/jobs/plan-counts.ts';
import { PlanDialog } from '../../../shared/jobs/plan-dialog.tsx';
import { titlePath } from '../../../shared/jobs/scope.ts';
import { usePlanJob } from '../../../shared/jobs/use-plan-job.ts';
import { usePreview } from '../../../shared/jobs/use-preview.ts';
import { escapeInvisible } from '../../../shared/path.ts';
import type { PastMoment } from '../../../shared/url/past-moment.ts';
import { DataDiff } from '../../../shared/values/data-diff.tsx';
import { momentText } from './compare-menu.tsx';
import { nullChange, useCurrentNode } from './current-state-section.tsx';
import { usePastTreeTexts } from './en.ts';
import type { RestoreSelection } from './restore-actions.tsx';
import { RestoreWarnings } from './restore-warnings.tsx';

const WITHOUT_DELETES = { deletes: false } as const;

export interface RestoreDialogProps extends RestoreSelection {
  readonly moment: PastMoment;
  readonly onClose: () => void;
  readonly onDone: () => void;
}

/** Previews the writes that a restore would make to the current tree, then starts the restore as a job. */
export function RestoreDialog({ path, isWhole, moment, onClose, onDone }: RestoreDialogProps) {
  const t = usePastTreeTexts();
  const tJob = useJobTexts();
  const request = { path, at: moment.at, below: isWhole };
  // If the server cannot plan the deletes, the restore goes ahead without them.
  const [unpruned, setUnpruned] = useState<Fault | null>(null);
  const prune = isWhole && path !== '/' && unpruned === null;
  const preview = usePreview(planRestore, { ...request, prune });
  if (prune && preview.job?.fault?.code.startsWith('PRUNE_')) setUnpruned(preview.job.fault);
  const later = countOf(preview.plan, 'delete');
  const restoring = usePlanJob(preview, restoreMutation, {
    paths: [path],
    ticks: later > 0 ? WITHOUT_DELETES : null,
    doneText: (job) => t('dialog.done', { n: writesOf(job), path: escapeInvisible(path) }),
    onDone,
  });
  const { plan } = restoring.preview;
  const deletes = countOf(plan, 'delete');
  const [n, counters] = [
    countOf(plan, 'create') + countOf(plan, 'change') + deletes,
    countOf(plan, 'countersDue'),
  ];
  const isDue = hasWrites(preview.plan);
  const writes =
    deletes === 0 ? t('dialog.submit', { n }) : tJob('prune.restore', { n: n - deletes, deletes });
  const action = n === 0 && counters > 0 ? tJob('counters.start', { n: counters }) : writes;
  return (
    <PlanDialog
      title={t(moment.backup === undefined ? 'dialog.title' : 'dialog.backup', {
        path: titlePath(path),
        time: momentText(moment),
      })}
      danger
      isWide
      of={restoring}
      form={
        isDue ? (
          <>
            <RestoreWarnings path={path} moment={moment} />
            {isWhole ? null : <Overwritten path={path} moment={moment} />}
          </>
        ) : null
      }
      nothing={plan && isAllSame(plan) ? t('dialog.nothing') : undefined}
      action={isDue ? action : null}
      onStart={() => restoring.start({ ...request, digest: plan?.digest ?? '' })}
      onClose={onClose}
    >
      {later > deletes ? <p>{tJob('prune.later', { n: later - deletes })}</p> : null}
      {plan && isWhole && !prune ? (
        <p>
          {t('dialog.stay')}{' '}
          {unpruned === null
            ? null
            : tJob(unpruned.code === 'PRUNE_PARTIAL' ? 'prune.partial' : 'prune.noUndo')}
        </p>
      ) : null}
      {countOf(plan, 'create') > 0 ? <p className="soft">{t('dialog.anew')}</p> : null}
    </PlanDialog>
  );
}

/** Names the version that the restore of one znode overwrites. Its row shows the difference only for texts. */
function Overwritten({ path, moment }: { readonly path: string; readonly moment: PastMoment }) {
  const t = usePastTreeTexts();
  const current = useCurrentNode(path);
  const { data: then } = useQuery(pastNodeQuery(moment.at, path));
  if (current === undefined || current === 'gone' || then === undefined) return null;
  const { version, mtimeMs } = current.stat;
  const change = nullChange(then, current);
  return (
    <>
      <p className="caution">{t('dialog.changedSince', { version, time: formatTime(mtimeMs) })}</p>
      {then.isMasked === true || current.isMasked === true ? (
        <p>{t('now.masked')}</p>
      ) : change !== null ? (
        <p>{t(change)}</p>
      ) : [current, then].every(({ data }) => isText(bytesOfBase64(data))) ? null : (
        <DataDiff
          before={current.data}
          after={then.data}
          beforeLabel={t('tree.now')}
          afterLabel={t('dialog.then')}
        />
      )}
    </>
  );
}
