import type { Message } from '../i18n/message.ts';
import { formatInteger } from '../i18n/plural.ts';
import type { en } from './en.ts';

export const zh: Record<keyof typeof en, Message> = {
  'state.now': ({ n }) => `${formatInteger(n)} 个问题需要立即处理。`,
  'state.soon': ({ n }) => `${formatInteger(n)} 个问题需要尽早处理。`,
  'state.healthy': '状态良好。',
  'state.partial': ({ n, all }) =>
    `${formatInteger(all)} 项检查中，已完成的 ${formatInteger(n)} 项未发现问题。`,
  'state.checking': '正在检查…',
  'state.unknown': '无法检查：没有成员应答。',
  'state.unconfirmed': '尚不能确认状态良好。',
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
  procedure: '改动成员之前，请先阅读：',
  'procedure.restart': '逐个重启成员',
  'procedure.replace': '替换一个成员的数据',
  'procedure.restore': '恢复整个集群',
  'step.check': ({ check }) => `检查：${check}`,
  copy: '复制',
  copied: '已复制',
};
