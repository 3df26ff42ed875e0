import { defineRule } from '../../engine/rule.ts';
import { canAudit } from '../../facts/audit-state.ts';
import { localize } from './localize.ts';

export const audit = defineRule({
  id: 'audit',
  area: null,
  level: 'now',
  title: localize((t) => t.audit.title),
  when: 'the dashboard’s audit log cannot be written',
  alert: { forMs: 0, resolveAfterMs: 60_000 },
  isAboutDashboard: true,
  needs: { canAudit },
  check: ({ canAudit }) => ({
    findings: canAudit
      ? []
      : [{ subject: { kind: 'ensemble', name: 'Vivarium' }, texts: localize((t) => t.audit.found) }],
  }),
});
