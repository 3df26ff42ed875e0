import type { ManualTopic } from '../src/shared/ui/manual-link.tsx';

/** The section in docs/ for each topic that the page links to. Without a Chinese one, the English one is shown. */
export const SECTIONS: Readonly<Record<ManualTopic, { readonly en: string; readonly zh?: string }>> = {
  start: { en: 'first-steps.md', zh: 'first-steps.zh.md' },
  errors: { en: 'error-codes.md#error-codes' },
  connectionLoss: { en: 'troubleshooting.md#connectionloss', zh: 'troubleshooting.zh.md#connectionloss' },
  connecting: { en: 'connecting.md', zh: 'connecting.zh.md' },
  lists: {
    en: 'troubleshooting.md#lists-of-sessions-or-watches-are-empty',
    zh: 'troubleshooting.zh.md#会话或-watch-列表是空的',
  },
  alerts: { en: 'alerts.md#send-alerts-to-a-chat' },
  audit: { en: 'dashboard.md#audit-log' },
  backups: { en: 'backups.md', zh: 'backups.zh.md' },
  ensembles: { en: 'dashboard.md#several-ensembles' },
  failover: { en: 'pages.md#failover' },
  health: { en: 'health.md#what-healthy-means', zh: 'health.zh.md#状态良好的含义' },
  jobs: { en: 'dashboard.md#jobs' },
  metrics: { en: 'history.md#metrics' },
  recipes: { en: 'pages.md#recipes' },
};
