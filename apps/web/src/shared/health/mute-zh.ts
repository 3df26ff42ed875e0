import type { Message } from '../i18n/message.ts';
import { formatInteger } from '../i18n/plural.ts';
import type { en } from './mute-en.ts';

export const zh: Record<keyof typeof en, Message> = {
  mute: '静默…',
  'mute.title': '静默此问题',
  'mute.effect':
    '静默对所有人生效：此问题不再计入结论，也不再发送告警。操作会记入审计日志；级别升高时静默提前结束。',
  'mute.reason': '原因',
  'mute.period': '时长',
  'mute.units': '范围',
  'mute.allUnits': '目前受影响的全部',
  'mute.hours': ({ n }) => `${formatInteger(n)} 小时`,
  'mute.days': ({ n }) => `${formatInteger(n)} 天`,
  'mute.submit': '静默',
  'mute.done': '问题已静默',
  'mute.unitDone': ({ unit }) => `已静默 ${unit}`,
  'mute.by': ({ who, time, reason }) => `由 ${who} 静默至 ${time}：${reason}`,
  'mute.some': ({ names, by }) => `同样受影响：${names}。已${by}`,
  'mute.many': ({ names, n, by }) => `同样受影响：${names} 及另外 ${formatInteger(n)} 个。已${by}`,
  unmute: '取消静默',
  'unmute.done': '已取消静默',
};
