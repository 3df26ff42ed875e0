import type { Message } from '../i18n/message.ts';
import { count } from '../i18n/plural.ts';
import type { en } from './en.ts';

export const zh: Record<keyof typeof en, Message> = {
  'state.now': ({ n }) => `${count(n)} 个问题需要立即处理。`,
  'state.soon': ({ n }) => `${count(n)} 个问题需要尽早处理。`,
  'state.healthy': '状态良好。',
  'state.partial': ({ n, all }) => `${count(all)} 项检查中，已完成的 ${count(n)} 项未发现问题。`,
  'state.checking': '正在检查…',
  'state.unknown': '无法检查：没有成员应答。',
  'state.unconfirmed': '尚不能确认状态良好。',
  passed: ({ n }) => `${count(n)} 项检查通过`,
  unchecked: ({ n }) => `${count(n)} 项无法检查`,
  pending: ({ n }) => `${count(n)} 项进行中`,
  muted: ({ n }) => `${count(n)} 个问题已静默`,
  'level.now': '立即',
  'level.soon': '尽早',
  'level.advice': '建议',
  fix: '处理方法：',
  'subject.member': ({ name }) => `成员 ${name}`,
  'subject.client': ({ name }) => `客户端 ${name}`,
  'subject.ensemble': '整个集群',
  report: '下载报告',
  'report.markdown': 'Markdown 格式',
  'report.json': 'JSON 格式',
  steps: ({ n }) => `共 ${count(n)} 步`,
  stage: ({ at, n }) => `第 ${at} 阶段（共 ${n} 个）`,
  'step.lossy': '这一步可能丢失数据，前面的步骤已将其保存。',
  'step.check': ({ check }) => `检查：${check}`,
  copy: '复制',
  copied: '已复制',
};
