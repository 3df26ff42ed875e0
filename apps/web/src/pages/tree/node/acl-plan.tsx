import { useQueryClient } from '@tanstack/react-query';
import type { AclView, Fault } from '@vivarium/contract';
import { useEffect, useEffectEvent, useState } from 'react';
import { planTreeAcl, setTreeAclMutation } from '../../../shared/api/jobs.ts';
import { invalidateNode } from '../../../shared/api/tree.ts';
import { ImpactField, ImpactNote } from '../../../shared/impact/impact.tsx';
import { harmGuardOf, useImpactGuard } from '../../../shared/impact/use-impact.ts';
import { useJobTexts } from '../../../shared/jobs/en.ts';
import { countOf } from '../../../shared/jobs/job-labels.ts';
import { PlanDialog } from '../../../shared/jobs/plan-dialog.tsx';
import { titlePath } from '../../../shared/jobs/scope.ts';
import { useJobEnd } from '../../../shared/jobs/use-job.ts';
import { usePlanJob } from '../../../shared/jobs/use-plan-job.ts';
import { usePreview } from '../../../shared/jobs/use-preview.ts';
import { Checkbox } from '../../../shared/ui/controls/field.tsx';
import { useNodeTexts } from '../en.ts';

/** Whether the server has refused an ACL that would lock someone out. The user may override that. */
export function isLockOut(fault: Fault | null): boolean {
  return ['LOCKS_EVERYBODY', 'LOCKS_DASHBOARD', 'KEEPER_DROPS_ACL'].includes(fault?.code ?? '');
}

interface AclPlanProps {
  readonly path: string;
  readonly acl: readonly AclView[];
  readonly onClose: () => void;
  /** Called once the ACL is no longer a draft: it was set, or the user has left its job waiting or running. */
  readonly onDone: () => void;
}

/** Previews an ACL for a whole subtree, then sets it on the ticked znodes. */
export function AclPlan({ path, acl, onClose, onDone }: AclPlanProps) {
  const t = useNodeTexts();
  const tJob = useJobTexts();
  const queries = useQueryClient();
  const [lockOut, setLockOut] = useState(false);
  const impact = useImpactGuard(path, 'aclBelow');
  const request = { path, acl: [...acl] };
  const setting = usePlanJob(usePreview(planTreeAcl, request), setTreeAclMutation, {
    paths: [path],
    doneText: (job) => tJob('done.acl', { n: countOf(job, 'set') }),
    onDone,
  });
  useJobEnd(setting.job, () => void invalidateNode(queries, path));
  // A navigation can also remove the dialog.
  const onLeave = useEffectEvent(() => {
    if (setting.isSending || setting.job?.endedAtMs === null) onDone();
  });
  useEffect(() => () => onLeave(), []);
  return (
    <PlanDialog
      title={tJob('kind.acl', { path: titlePath(path) })}
      isWide
      of={setting}
      form={<ImpactNote check={impact} />}
      action={t('editor.send')}
      isConfirmed={impact.isReady && (lockOut || !isLockOut(setting.fault))}
      onStart={() =>
        setting.start({ ...request, guard: { ...harmGuardOf(impact), ...(lockOut && { lockOut }) } })
      }
      onClose={onClose}
    >
      <ImpactField guard={impact} />
      {isLockOut(setting.fault) ? (
        <Checkbox className="check" checked={lockOut} onCheck={setLockOut}>
          {t('acl.lockOut')}
        </Checkbox>
      ) : null}
    </PlanDialog>
  );
}
