import type { ManualTopic } from '../src/shared/ui/links/manual-link.tsx';

/** The section in docs/ for each topic that the page links to. Without a Chinese one, the English one is shown. */
export const SECTIONS: Readonly<Record<ManualTopic, { readonly en: string; readonly zh?: string }>> = {
  start: { en: 'guide/first-steps.md', zh: 'zh/first-steps.md' },
  restart: { en: 'guide/recovery.md#restart-members-one-by-one', zh: 'zh/recovery.md#逐个重启成员' },
  replace: {
    en: 'guide/recovery.md#replace-the-data-of-one-member',
    zh: 'zh/recovery.md#替换一个成员的数据',
  },
  restore: { en: 'guide/recovery.md#restore-the-ensemble', zh: 'zh/recovery.md#恢复整个集群' },
  dataLoss: { en: 'guide/recovery.md#three-ways-to-lose-data', zh: 'zh/recovery.md#三种丢数据的方式' },
  errors: { en: 'reference/error-codes.md#error-codes' },
  connectionLoss: {
    en: 'guide/troubleshooting.md#connectionloss',
    zh: 'zh/troubleshooting.md#connectionloss',
  },
  connecting: { en: 'guide/connecting.md', zh: 'zh/connecting.md' },
  lists: {
    en: 'guide/troubleshooting.md#lists-of-sessions-or-watches-are-empty',
    zh: 'zh/troubleshooting.md#会话或-watch-列表是空的',
  },
  alerts: { en: 'guide/alerts.md#send-alerts-to-a-chat', zh: 'zh/alerts.md#把告警发到群聊' },
  audit: { en: 'guide/safe-mode.md#audit-log', zh: 'zh/safe-mode.md#审计日志' },
  backups: { en: 'guide/backups.md', zh: 'zh/backups.md' },
  ensembles: { en: 'guide/running.md#several-ensembles', zh: 'zh/running.md#多个集群' },
  failover: { en: 'guide/failovers.md', zh: 'zh/failovers.md' },
  health: { en: 'guide/health.md#what-healthy-means', zh: 'zh/health.md#状态良好的含义' },
  jobs: { en: 'guide/safe-mode.md#jobs', zh: 'zh/safe-mode.md#任务' },
  metrics: { en: 'guide/history.md#metrics', zh: 'zh/history.md#指标' },
  recipes: { en: 'guide/clients.md#recipes', zh: 'zh/clients.md#应用场景' },
};
