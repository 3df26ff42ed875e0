import { isSameAcl, maskDigests } from '@vivarium/contract';
import { Perms } from '@vivarium/jute';
import { seenAcl } from '../../tree/seen.ts';
import { isWider } from '../acl/acl-rules.ts';
import { readSubtree } from '../jobs/read-subtree.ts';
import type { PlannerContext } from '../plans/plan-draft.ts';
import { StepChecks, warningsField } from '../plans/step-checks.ts';
import { toUndoChange } from '../plans/undo-needs.ts';

/** Plans setting the same ACL on every node of a subtree, because ACLs are not inherited. */
export async function planAcls({ job, context, draft }: PlannerContext<'aclPlan' | 'acl'>): Promise<void> {
  const { path: top, acl: after, aversion, setsEqual } = job.spec.body;
  const { report } = draft;
  report.names('change', 'same', 'failed');
  const checks = await StepChecks.open(job, context, top);
  const refusal = checks.refusalOf(after);
  const { showsHashes } = context.visibilityOf(job.author);
  for await (const chunk of readSubtree(job, context, top, { data: false, acl: true })) {
    for (const { acl } of chunk) checks.see(acl.entries);
    for (const { path, stat, hasStat, acl, fault } of chunk) {
      const before = acl.entries;
      // The data may change meanwhile: otherwise a subtree in use could never be restricted as a whole.
      const expects = { czxid: stat.czxid, aversion: stat.aversion };
      // Comparing a hash that the author may not see would confirm a guessed password.
      const seen = before === null || showsHashes(path) ? acl : seenAcl(maskDigests(before));
      if (hasStat && stat.aversion !== (aversion ?? stat.aversion))
        draft.leaveOut('failed', path, 'BADVERSION');
      else if (!setsEqual && seen.is === 'known' && isSameAcl(seen.entries, after))
        draft.addSame(path, expects);
      else if (refusal !== null || !hasStat) draft.leaveOut('failed', path, refusal ?? 'NOAUTH');
      else {
        const undo = toUndoChange(path, undefined, after);
        const warnings = await checks.warningsOf({
          path,
          perms: Perms.admin,
          of: before ?? [],
          acl: after,
          undo,
        });
        if (seen.entries === null || isWider(after, seen.entries)) warnings.unshift('wider');
        draft.add({ op: 'change', path, expects, acl: { before, after }, ...warningsField(warnings) });
        report.add('change');
        report.item('change', path, { detail: 'acl' });
      }
      if (fault !== null && stat.numChildren > 0) draft.leaveOut('failed', path, 'CHILDREN_UNREADABLE');
    }
    await draft.flush();
    job.advance(chunk.length);
  }
}
