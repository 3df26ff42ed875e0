import { useQueryClient } from '@tanstack/react-query';
import type { AclView } from '@vivarium/contract';
import { useEffect, useEffectEvent } from 'react';
import { planTreeAcl, setTreeAclMutation } from '../../../shared/api/jobs.ts';
import { invalidateNode } from '../../../shared/api/tree.ts';
import { ImpactNote } from '../../../shared/impact/impact.tsx';
import { useImpactCheck } from '../../../shared/impact/use-impact.ts';
import { useJobTexts } from '../../../shared/jobs/en.ts';
import { countOf } from '../../../shared/jobs/job-labels.ts';
import { PlanDialog } from '../../../shared/jobs/plan-dialog.tsx';
import { titlePath } from '../../../shared/jobs/scope.ts';
import { useJobEnd } from '../../../shared/jobs/use-job.ts';
import { usePlanJob } from '../../../shared/jobs/use-plan-job.ts';
import { usePreview } from '../../../shared/jobs/use-preview.ts';
import { useNodeTexts } from '../en.ts';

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
  const impact = useImpactCheck([path], 'aclBelow');
  const request = { path, acl: [...acl] };
  const setting = usePlanJob(usePreview(planTreeAcl, request), setTreeAclMutation, {
    paths: [path],
    impact,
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
      onStart={() => setting.start(request)}
      onClose={onClose}
    />
  );
}
