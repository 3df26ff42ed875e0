import { defineRule } from '../../engine/rule.ts';
import { canAudit } from '../../facts/audit-state.ts';
import { say } from './say.ts';

export const audit = defineRule({
  id: 'audit',
  level: 'now',
  title: say((t) => t.audit.title),
  when: 'the dashboard’s audit log cannot be written',
  alert: { forMs: 0, calmMs: 60_000 },
  isAboutDashboard: true,
  needs: { canAudit },
  check: ({ canAudit }) => ({
    found: canAudit
      ? []
      : [{ subject: { kind: 'ensemble', name: 'Vivarium' }, words: say((t) => t.audit.found) }],
  }),
});
