import { span } from '@vivarium/base';
import { DAY_MS } from '@vivarium/timeline';
import { defineRule, type FindingDraft } from '../../engine/rule.ts';
import { certificates } from '../../facts/certificates.ts';
import { localize } from './localize.ts';

const URGENT_DAYS = 2;

export const certificate = defineRule({
  id: 'certificate',
  area: 'security',
  level: 'soon',
  title: localize((t) => t.certificate.title),
  when: 'a server’s or the dashboard’s TLS certificate expires in fewer days than the limit',
  limit: 14,
  alert: { forMs: 0, resolveAfterMs: 0 },
  command: 'keytool -list -v -keystore FILE',
  needs: { certificates },
  check({ certificates }, context) {
    if (certificates === null) return { isUnused: true };
    const findings = certificates.flatMap(({ name, endsMs }): FindingDraft[] => {
      if (context.isBefore(endsMs - context.limit * DAY_MS + 1)) return [];
      const left = (endsMs - context.nowMs) / DAY_MS;
      const days = Math.floor(left);
      return [
        {
          subject: { kind: name === 'Vivarium' ? 'client' : 'member', name },
          level: left < URGENT_DAYS ? 'now' : 'soon',
          value: days,
          ...(left < 0 ? { sinceMs: endsMs } : { dueMs: endsMs }),
          texts: localize((t) => t.certificate.found(name, days, new Date(endsMs).toISOString())),
        },
      ];
    });
    const leftMs = Math.min(...certificates.map(({ endsMs }) => endsMs)) - context.roughNowMs;
    return { findings, summary: { en: span(leftMs, 'en'), zh: span(leftMs, 'zh') } };
  },
});
