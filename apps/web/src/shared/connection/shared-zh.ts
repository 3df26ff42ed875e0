import type { Message } from '../i18n/message.ts';
import type { en } from './shared-en.ts';

export const zh: Record<keyof typeof en, Message> = {
  title: ({ names }) => `${names} 背后有多台服务器响应，可能是负载均衡。`,
  effect: '无法得知各服务器的模式和指标，连接和 watch 列表每次只来自其中一台。',
  standalone: '它们都是单机运行，各有自己的节点树，客户端看到的可能是其中任何一棵。',
  fix: '要查看每台服务器，请用各自的地址连接：host1:2181,host2:2181,host3:2181。',
  'others.title': '请提供其他成员的地址。',
  'others.why': ({ name }) => `它们可能仍在服务，但 ${name} 未提供服务，无法从它得知这些地址。`,
  'others.field': '其他成员',
  'others.add': '添加…',
};
