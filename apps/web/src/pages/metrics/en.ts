import type { Catalogue } from '../../shared/i18n/message.ts';
import { formatInteger, plural } from '../../shared/i18n/plural.ts';
import { SPAN_EN } from '../../shared/i18n/span-text.ts';
import { createTexts } from '../../shared/i18n/texts.ts';

export const en = {
  ...SPAN_EN,
  title: 'Metrics',
  'range.15m': '15 min',
  'range.1h': '1 h',
  'range.6h': '6 h',
  'range.24h': '24 h',
  'range.7d': '7 days',
  'range.90d': '90 days',
  range: 'Time range',
  lines: 'Show values for',
  'by.member': 'Each member',
  'by.ensemble': 'Ensemble',
  zoomOut: 'Zoom out',
  reading: 'Loading metrics…',
  none: 'No metrics yet',
  'none.hint': 'The first values will appear within 20 seconds.',
  valuesAt: ({ time }) => `Values around ${time}.`,
  since: ({ time }) => `Recording since ${time}.`,
  step: ({ span }) =>
    `Each point covers ${span} and shows the average for rates, durations, sizes, and totals, or the maximum for one member’s outstanding requests and connections.`,
  polled: ({ span }) =>
    `The latest polls were up to ${span} apart, so several points can show the same average. Only writes and lag are measured for each point.`,
  keys: 'Press ← or → to move the cursor. To zoom in, drag or press +. To zoom out, double-click or press −.',

  'growth.subtree': ({ n }) => `growing by ${plural(n, 'znode', 'znodes')} per day`,
  'growth.grew': ({ n, span }) => `${formatInteger(n)} more in ${span}`,
  'growth.shrank': ({ n, span }) => `${formatInteger(n)} fewer in ${span}`,
} satisfies Catalogue;

export const useMetricsTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
