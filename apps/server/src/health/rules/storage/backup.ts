import { defineRule } from '../../engine/rule.ts';
import { backups } from '../../facts/backups.ts';
import { say } from './say.ts';

const ABOUT = {
  subject: { kind: 'ensemble', name: 'backups' },
  link: { page: 'backups', search: {} },
} as const;

export const backup = defineRule({
  id: 'backup',
  level: 'now',
  title: say((t) => t.backup.title),
  when: 'with a schedule: no backup was verified for two intervals and an hour, or the last one failed (soon)',
  isAboutDashboard: true,
  needs: { backups },
  check({ backups: { standing } }, { nowMs, watchedMs }) {
    if (standing === null) return { isUnused: true };
    const { lastVerifiedAtMs: lastMs, failure, alertAfterMs, store } = standing;
    const isOld =
      typeof lastMs === 'number'
        ? nowMs - lastMs > alertAfterMs
        : failure !== null || watchedMs > alertAfterMs;
    if (!isOld && failure === null)
      return typeof lastMs === 'number'
        ? { summary: say((t) => t.backup.summary(Math.max(0, nowMs - lastMs))) }
        : { gaps: [{ reason: say((t) => t.backup.first) }] };
    const last =
      typeof lastMs === 'number'
        ? `${new Date(lastMs).toISOString().slice(0, 16).replace('T', ' ')} UTC`
        : null;
    const kind = lastMs === undefined || !isOld ? 'failed' : last === null ? 'missing' : 'old';
    const words = say((t, language) =>
      t.backup.found(kind, last, store, failure?.problem.text[language] ?? null),
    );
    return { found: [{ ...ABOUT, level: isOld ? 'now' : 'soon', words }] };
  },
});
