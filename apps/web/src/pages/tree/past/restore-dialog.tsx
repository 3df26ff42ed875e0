import { useQuery } from '@tanstack/react-query';
import { TYPED_NAME_ABOVE } from '@vivarium/contract';
import { isText } from '@vivarium/values';
import { useState } from 'react';
import { pastNodeQuery, planRestore, restoreMutation } from '../../../shared/api/past.ts';
import { bytesOfBase64 } from '../../../shared/http/bytes.ts';
import { formatTime } from '../../../shared/i18n/format.ts';
import { useJobTexts } from '../../../shared/jobs/en.ts';
import { countOf } from '../../../shared/jobs/job-labels.ts';
import { hasWrites, isAllSame } from '../../../shared/jobs/plan-counts.ts';
import { PlanDialog } from '../../../shared/jobs/plan-dialog.tsx';
import { titlePath } from '../../../shared/jobs/scope.ts';
import { usePlanJob } from '../../../shared/jobs/use-plan-job.ts';
import { usePreview } from '../../../shared/jobs/use-preview.ts';
import { escapeInvisible, nameOf } from '../../../shared/path.ts';
import { Field } from '../../../shared/ui/field.tsx';
import type { PastMoment } from '../../../shared/url/past-moment.ts';
import { DataDiff } from '../../../shared/values/data-diff.tsx';
import { momentText } from './compare-menu.tsx';
import { nullChange, useCurrentNode } from './current-state-section.tsx';
import { usePastTreeTexts } from './en.ts';
import type { RestoreSelection } from './restore-actions.tsx';
import { RestoreWarnings } from './restore-warnings.tsx';

export interface RestoreDialogProps extends RestoreSelection {
  readonly moment: PastMoment;
  readonly onClose: () => void;
  readonly onDone: () => void;
}

/** Previews the writes that a restore would make to the current tree, then starts the restore as a job. */
export function RestoreDialog({ path, isWhole, moment, onClose, onDone }: RestoreDialogProps) {
  const t = usePastTreeTexts();
  const tJob = useJobTexts();
  const [typedName, setTyped] = useState('');
  const request = { path, at: moment.at, below: isWhole };
  const preview = usePreview(planRestore, request);
  const restoring = usePlanJob(preview, restoreMutation, {
    paths: [path],
    doneText: (job) =>
      t('dialog.done', { n: countOf(job, 'created') + countOf(job, 'changed'), path: escapeInvisible(path) }),
    onDone,
  });
  const { plan } = restoring.preview;
  const [n, counters] = [countOf(plan, 'create') + countOf(plan, 'change'), countOf(plan, 'countersDue')];
  const name = nameOf(path);
  const needsName = n > TYPED_NAME_ABOVE;
  const isDue = hasWrites(preview.plan);
  const action =
    n === 0 && counters > 0 ? tJob('counters.start', { n: counters }) : t('dialog.submit', { n });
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
      isConfirmed={!needsName || typedName === name}
      onStart={() => restoring.start({ ...request, digest: plan?.digest ?? '', typedName })}
      onClose={onClose}
    >
      {isDue ? (
        <p className="soft">
          {t('dialog.stay')} {countOf(plan, 'create') > 0 ? t('dialog.anew') : null}
        </p>
      ) : null}
      {needsName ? (
        <Field
          label={t('dialog.type', { name: escapeInvisible(name), n })}
          value={typedName}
          onText={setTyped}
          data-confirms
        />
      ) : null}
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
