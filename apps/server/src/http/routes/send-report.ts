import type { TextLanguage } from '@vivarium/base';
import type { FastifyReply } from 'fastify';
import { printReport } from '../../health/report/print-report.ts';
import type { Report } from '../../health/report/report.ts';

/** Sends a report as JSON, unless Markdown is asked for. */
export function sendReport(
  reply: FastifyReply,
  report: Report,
  format: 'json' | 'markdown' | undefined,
  language: TextLanguage,
): FastifyReply {
  return format === 'markdown'
    ? reply.type('text/markdown; charset=utf-8').send(printReport(report, format, language))
    : reply.type('application/json; charset=utf-8').send(JSON.stringify(report, null, 2));
}
