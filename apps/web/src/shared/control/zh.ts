import type { Fill, Message } from '../i18n/message.ts';
import type { en } from './en.ts';

const left = ({ after, voters }: Fill): string => `剩余 ${after} / ${voters} 个投票成员`;
const spare = ({ after, needed }: Fill): string => {
  const n = Number(after) - Number(needed);
  return n === 0 ? '再有 1 个故障，所有写入都会中断' : `还能容忍 ${n} 个故障`;
};

export const zh: Record<keyof typeof en, Message> = {
  'act.kill': ({ name }) => `终止 ${name}`,
  'act.pause': ({ name, s }) => `暂停 ${name} ${s} 秒`,
  'act.resume': ({ name }) => `恢复 ${name}`,
  'act.restart': ({ name }) => `重启 ${name}`,
  'act.start': ({ name }) => `启动 ${name}`,
  'act.isolate': ({ name }) => `隔离 ${name}`,
  'act.rejoin': ({ name }) => `重新接入 ${name}`,
  'act.handOver': ({ name }) => `移交 ${name} 的 leader 角色`,
  'act.cut': ({ n }) => `切断 ${n} 条链路`,
  'act.heal': ({ n }) => `恢复 ${n} 条链路`,
  actions: '操作',
  'link.hint': '点击链路可将其切断或恢复。',
  'link.connected': '已连接',
  'link.cut': '已切断',
  'link.down': '未连接',
  killLeader: '终止 leader',
  isolateLeader: '隔离 leader',
  'search.rejoin': ({ action }) => `${action}（恢复网络）`,
  'search.isolate': ({ action }) => `${action}（网络分区）`,
  'short.kill': '终止',
  'short.pause': ({ s }) => `暂停 ${s} 秒`,
  'short.resume': '恢复',
  'short.restart': '重启',
  'short.start': '启动',
  'short.handOver': '移交 leader',
  'short.isolate': '隔离',
  'short.rejoin': '重新接入',
  'does.kill': ({ name }) => `${name} 将被终止。`,
  'does.pause': ({ name, s }) => `${name} 将停止响应 ${s} 秒。`,
  'does.resume': ({ name }) => `${name} 将恢复响应。`,
  'does.restart': ({ name }) => `${name} 将重启，数据保留。`,
  'does.start': ({ name }) => `${name} 将启动，沿用停止时的数据。`,
  'does.isolate': ({ name }) => `${name} 与所有其他成员之间的网络链路将被切断。`,
  'does.rejoin': ({ name }) => `${name} 与其他成员之间的网络链路将恢复。`,
  'does.handOver': ({ name }) =>
    `另一个已同步的投票成员将接替 ${name} 担任 leader。客户端保持连接，写入会短暂暂停。`,
  'does.cut': ({ pairs }) => `以下成员之间将断开：${pairs}。`,
  'does.heal': ({ pairs }) => `以下成员之间将恢复连接：${pairs}。`,
  'outcome.nothing': () => '没有其他影响。',
  'outcome.quorumKept': (fill) => `${left(fill)}，${spare(fill)}。`,
  'outcome.newElection': (fill) => `${left(fill)}，将选举新的 leader，期间写入暂停；之后${spare(fill)}。`,
  'outcome.quorumLost': ({ after, voters, needed }) =>
    `只剩 ${after} / ${voters} 个投票成员，需要 ${needed} 个：所有写入都会中断。`,
  'outcome.notInSync': ({ after, voters, needed }) =>
    `已同步的投票成员只剩 ${after} / ${voters} 个，需要 ${needed} 个：在其他成员追上之前，所有写入都会中断。`,
  'outcome.stillNoQuorum': ({ after, voters, needed }) =>
    `${after} / ${voters} 个投票成员可用，需要 ${needed} 个：仍然无法写入。`,
  'outcome.quorumRegained': ({ after, voters }) => `${after} / ${voters} 个投票成员重新连通：写入恢复。`,
  cutOff: ({ names }) => `与 leader 断开的成员：${names}。`,
  clientsMove: ({ n }) => `${n} 个客户端会断开连接。`,
  'did.kill': ({ name }) => `${name} 已被终止`,
  'did.pause': ({ name, s }) => `${name} 已暂停 ${s} 秒`,
  'did.resume': ({ name }) => `${name} 已恢复`,
  'did.restart': ({ name }) => `${name} 已重启`,
  'did.start': ({ name }) => `${name} 已启动`,
  'did.isolate': ({ name }) => `${name} 已隔离`,
  'did.rejoin': ({ name }) => `${name} 已与其他成员恢复连接`,
  'did.handOver': ({ name, ms }) =>
    Number(ms) === 0 ? `${name} 已移交 leader 角色` : `${name} 已移交 leader 角色。写入最长中断 ${ms} 毫秒`,
  'did.cut': ({ n }) => `已切断 ${n} 条链路`,
  'did.heal': ({ n }) => `已恢复 ${n} 条链路`,
  /** Separates two sentences. */
  gap: '',
  question: ({ act }) => `${act}？`,
  stopWrites: '是的，中断此集群的所有写入',
};
