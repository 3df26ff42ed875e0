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
  maintenance: '维护中',
  'maintenance.open': '维护…',
  'maintenance.title': '开始维护窗口',
  'maintenance.effect':
    '窗口内的成员停止、重启或追赶数据时不会告警。失去多数派、其他问题以及已经触发的告警仍会照常发送。',
  'maintenance.ensemble': '所有成员',
  'maintenance.replaces': ({ time }) => `将替换 ${time} 结束的现有窗口。`,
  'maintenance.minutes': ({ n }) => `${formatInteger(n)} 分钟`,
  'maintenance.start': '开始维护',
  'maintenance.started': '已开始维护',
  'maintenance.by': ({ who, time, reason }) => `维护至 ${time}，由 ${who} 发起：${reason}`,
  'maintenance.rules': '停止、重启、落后以及由此引发的选举',
  'maintenance.end': '结束维护',
  'maintenance.ended': '已结束维护',
};
