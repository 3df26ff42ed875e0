import type { Catalogue } from '../i18n/message.ts';
import { createTexts, type TranslateArea } from '../i18n/texts.ts';

export const en = {
  ensemble: 'Ensemble',
  leads: 'leader',
  limit: ({ value }) => `limit ${value}`,
  marks: 'Marks in the charts',
  'mark.election': 'Election',
  'mark.restart': 'Restart or rejoin',
  'mark.stall': 'Member unavailable',
  'chart.writesPerSecond': 'Writes per second',
  'chart.outstanding': 'Outstanding requests',
  'chart.lag': 'Transactions behind the leader',
  'chart.latencyMs': 'Average request latency',
  'chart.fsyncMs': 'Average disk sync (fsync) time',
  'chart.jvmPauseMs': 'JVM pause time per minute',
  'chart.answerMs': 'Response time',
  'chart.znodes': 'Znodes',
  'chart.dataBytes': 'Data size',
  'chart.watches': 'Watches',
  'chart.sessions': 'Sessions',
  'chart.ephemerals': 'Ephemeral znodes',
  'chart.openFiles': 'Open files',
  'chart.busiestHost': 'Most connections from one host',
  'chart.largestZnodeBytes': 'Largest znode',
  'chart.connections': 'Connections',
  'chart.packetsReceivedPerSecond': 'Requests per second',
  stalled: 'No measurements for part of this interval',
  'note.packetsReceivedPerSecond': 'Includes pings and Vivarium',
  'note.answerMs': 'Measured by Vivarium',
  'note.cumulative': 'Since start or reset',
  'note.withOwn': 'Includes Vivarium’s own',
} satisfies Catalogue;

export const useChartTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
export type ChartTranslate = TranslateArea<typeof en>;
