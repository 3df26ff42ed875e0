import type { Message } from '../i18n/message.ts';
import type { en } from './en.ts';

export const zh: Record<keyof typeof en, Message> = {
  which: ({ names }) => `状态未知：${names}。`,
  inSync: ({ n, all }) => `leader 报告 ${all} 个 follower 中有 ${n} 个已同步。`,
  clients: '客户端',
  'clients.hint': '客户端连接数，不含 Vivarium 自身的连接',
  'serve.all': ({ n }) => `${n} 个成员正在服务`,
  'serve.every': ({ n }) => `${n} 个成员均在服务`,
  'serve.some': ({ n, all }) => `${all} 个成员中有 ${n} 个正在服务`,
  'serve.observed': ({ n }) => `${n} 个可达的成员正在服务`,
  'serve.led': ({ count, name }) => `${count}，${name} 为 leader。`,
  'serve.leaderUnseen': ({ count }) => `${count}，leader 未知。`,
};
