import type { Message } from '../../shared/i18n/message.ts';
import { count } from '../../shared/i18n/plural.ts';
import type { en } from './en.ts';

export const zh: Record<keyof typeof en, Message> = {
  moreSoon: ({ n }) => `另有 ${count(n)} 个需要尽早处理。`,
  sentence: ({ text }) => `${text}。`,
  checkedAt: ({ time }) => `截至 ${time}`,
  check: '立即检查',
  checking: '正在检查…',
  checked: '检查已运行',

  findings: '发现的问题',
  order: '最严重的在前',
  show: '显示哪些问题',
  'show.open': ({ n }) => `待处理 ${count(n)}`,
  'show.muted': ({ n }) => `已静默 ${count(n)}`,
  'column.consequence': '后果',
  'column.fix': '处理方法',
  since: ({ time }) => `${time} 发现`,
  due: ({ time }) => `预计 ${time} 达到上限`,
  source: ({ source }) => `来源：${source}`,
  symptoms: '症状',
  'symptoms.held': '暂不显示这些症状的处理方法。请先解决根因；仍然存在的症状随后会单独列出。',
  parts: '包括',
  'none.open': '没有发现问题。',
  'none.yet': '目前尚未发现问题。',
  'none.muted': '没有被静默的问题。',

  explain: '解读日志',
  'explain.lines': '服务端日志',
  'explain.hint': '粘贴 ZooKeeper 服务端日志，包括堆栈',
  'explain.submit': '解读',
  'explain.private': '这些文本不会被保存，也不会写入日志。',
  'explain.tooLong': ({ n }) => `文本超过了 ${count(n)} 个字符。请只保留错误前后的几行。`,
  'explain.none': ({ n }) =>
    `这 ${count(n)} 条日志中没有已知的原因。这并不说明服务器正常：请粘贴它的 WARN 和 ERROR 日志及其堆栈。`,
  'explain.over': '后面的日志显示，服务器已从中恢复。',

  unchecked: '无法检查',
  setting: '在 zoo.cfg 中写入这一行并重启后即可检查：',
  logField: '在此连接中添加服务器日志文件即可检查：',
  flag: '用以下参数启动 Vivarium 即可检查：',
  pending: '进行中',
  passed: '已通过',
  'passed.none': '还没有检查通过。',
  script: '在脚本中运行同样的检查：',
  coverage: '覆盖范围',
  'coverage.read': ({ time }) => `读取于 ${time}`,
  'coverage.unread': '尚未读取',
  'column.finding': '问题',
  'column.evidence': '依据',
};
