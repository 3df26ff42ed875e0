import type { Message } from '../../shared/i18n/message.ts';
import { formatInteger } from '../../shared/i18n/plural.ts';
import { SPAN_ZH } from '../../shared/i18n/span-text.ts';
import type { en } from './en.ts';

export const zh: Record<keyof typeof en, Message> = {
  ...SPAN_ZH,
  title: '指标',
  'range.15m': '15 分钟',
  'range.1h': '1 小时',
  'range.6h': '6 小时',
  'range.24h': '24 小时',
  'range.7d': '7 天',
  'range.90d': '90 天',
  range: '时间范围',
  lines: '统计维度',
  'by.member': '按成员',
  'by.ensemble': '整个集群',
  zoomOut: '重置缩放',
  reading: '正在加载指标…',
  none: '暂无指标',
  'none.hint': '20 秒内即可看到第一批数据。',
  valuesAt: ({ time }) => `显示 ${time} 前后的数值。`,
  since: ({ time }) => `自 ${time} 起采集。`,
  step: ({ span }) =>
    `数据粒度为 ${span}：速率、耗时、大小和集群合计取平均值，单个成员的积压请求数和连接数取最大值。`,
  polled: ({ span }) =>
    `最近的轮询间隔最长为 ${span}，因此相邻几个点可能是同一个平均值；只有写入速率和延后量是逐点测量的。`,
  keys: '左右方向键移动光标。拖动或按 + 放大，双击或按 − 还原。',

  'growth.subtree': ({ n }) => `每天新增 ${formatInteger(n)} 个 znode`,
  'growth.grew': ({ n, span }) => `${span}内增加 ${formatInteger(n)} 个`,
  'growth.shrank': ({ n, span }) => `${span}内减少 ${formatInteger(n)} 个`,
};
