import type { NoticeFacts } from '@vivarium/contract';
import { isReadOnlyJob } from '@vivarium/contract';
import { CANARY_PATH } from '@vivarium/observe';
import type { AuditedAction } from '../../storage/audit/audit-log.ts';

/**
 * Converts an action from the audit log to a notice for the event list. Returns null for read-only jobs, for the
 * individual writes of a job, and for the dashboard's own test writes to `CANARY_PATH`.
 */
export function actionNotice(action: AuditedAction, nameOf: (member: number) => string): NoticeFacts | null {
  switch (action.kind) {
    case 'write':
      if (action.job !== undefined || action.path === CANARY_PATH) return null;
      return { what: 'written', op: action.op, path: action.path };
    case 'job':
      return isReadOnlyJob(action.op) ? null : { what: 'written', op: action.op, path: action.path };
    case 'control':
      return {
        what: 'controlled',
        op: action.op,
        about: action.about ?? action.members.map(nameOf).join(', '),
      };
    case 'guard':
      return { what: 'controlled', op: action.op, about: action.about };
  }
}
