import { expect, it } from 'vitest';
import { rulesOfOne } from '../../../src/auth/access/rules.ts';
import type { Author } from '../../../src/base/author.ts';
import { apiError } from '../../../src/base/faults.ts';
import type { AuditLog } from '../../../src/storage/audit/audit-log.ts';
import { Approvals } from '../../../src/writes/approval/approvals.ts';
import type { JobEffect } from '../../../src/writes/approval/job-effect.ts';
import type { Job } from '../../../src/writes/jobs/job.ts';

const person = (who: string, ...rights: Author['rights']): Author => ({ who, rights, from: '::1' });

it('lets a job write only after a second person with the right to edit has approved it', async () => {
  let isLocked = true;
  const approvals = new Approvals({
    rules: () => ({ ...rulesOfOne(null), needsApproval: true }),
    may: ({ rights }, right) => rights.includes(right),
    audit: { beginGuard: async () => 1, end: async () => undefined } as unknown as AuditLog,
    connection: () => 'test',
    effectOf: async () => ({}) as JobEffect,
    permit() {
      if (isLocked) throw apiError('LOCKED');
    },
    wallMs: Date.now,
    onWaiting: () => undefined,
    onAlone: () => undefined,
  });
  const author = person('ada', 'edit');
  const spec = { kind: 'delete', path: '/a', target: null, author };
  const waitFor: Job['waitFor'] = (_fault, _plan, decision) => decision;
  const waiting = approvals.wait({ id: 'job', spec, waitFor } as Job);
  await new Promise(setImmediate);
  await expect(approvals.approve('job', author, null)).rejects.toThrow('OWN_PLAN');
  await expect(approvals.approve('job', author, 'nobody else is awake')).rejects.toThrow('NO_RIGHT');
  await expect(approvals.approve('job', person('bob', 'view'), null)).rejects.toThrow('NO_RIGHT');
  await expect(approvals.approve('job', person('eve', 'edit'), null)).rejects.toThrow('AUTHOR_LOCKED');
  isLocked = false;
  await approvals.approve('job', person('eve', 'edit'), null);
  await waiting;
});
