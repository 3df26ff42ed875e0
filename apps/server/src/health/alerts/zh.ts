import { count } from '@vivarium/base';
import type { en } from './en.ts';

export const zh: typeof en = {
  failover: ({ from, to, downtime, isPlanned }) =>
    `${isPlanned ? '计划内的' : ''}故障切换已完成：${from === null ? `${to} 当选 leader` : `${to} 接替 ${from} 成为 leader`}。${downtime === null ? '未能测得写入中断时长' : `写入中断${downtime}`}`,
  downtime: {
    exact: (s) => ` ${s} 秒`,
    about: (s) => `约 ${s} 秒`,
    atLeast: (s) => `至少 ${s} 秒`,
    atMost: (s) => `至多 ${s} 秒`,
  },
  approval: ({ kind, who, paths, nodes, until }) =>
    `请在 ${until} 前审批：${who} 的 ${kind} 任务，将修改 ${paths} 中的 ${count(nodes)} 个节点`,
  noApproval: (about) => `未经另一人批准的写入：${about}`,
  levels: { now: '严重', soon: '警告', advice: '建议' },
  resolved: '已恢复',
  unconfirmed: '无法继续检查，告警已关闭',
  labelled: (label, text) => `${label}：${text}`,
  since: (time) => `始于 ${time}`,
  after: (minutes) => `持续了 ${count(minutes)} 分钟`,
  where: (ensemble, when) => `${ensemble}，${when}`,
  moreSymptoms: (n) => `另有 ${count(n)} 个`,
  newUnits: '新增受影响',
  others: (n, rule) => `检查项 ${rule} 另有 ${count(n)} 个问题`,
  dropped: (n) => `等待发送的消息过多，${count(n)} 条告警的消息已被丢弃`,
  overloaded: 'Vivarium 已过载，所有集群的检查都会延迟。请为它分配更多 CPU',
  longFix: '处理方法较长，这条消息放不下，请在“健康”页面查看。',
  open: '打开 Vivarium',
  test: (ensemble) => `来自 Vivarium 的测试消息：${ensemble}`,
};
