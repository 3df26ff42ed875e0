import type { Message } from '../i18n/message.ts';
import type { en } from './saved-en.ts';

export const zh: Record<keyof typeof en, Message> = {
  'cost.tap':
    'tap 会连接 leader 的 quorum 端口。leader 需要发送一份完整的节点树（最多每 10 分钟一次），Vivarium 会将其保存在内存中。',
  'cost.probe': '选举探测每 500 毫秒向各选举端口查询一次投票，选举期间每 20 毫秒一次，不会改变任何投票。',
  'cost.trustFoundMembers':
    '这样，即使你填写的服务器宕机，节点树仍然可用。但能向集群添加成员的人可能借此获取凭据。',
  withheld: ({ addresses }) => `其他成员仍在服务，但尚未允许向它们发送凭据：${addresses}。`,
  'withheld.byFlag':
    '如需允许，请在配置中设置 watch.trustFoundMembers，或为 vivarium up 加上 --trust-found-members。',
  'withheld.use': '使用这些成员…',
  'withheld.title': '要发送已保存的凭据吗？',
  'withheld.note': ({ addresses }) => `凭据将发送给 ${addresses}，以及 Vivarium 今后找到的成员。`,
  'withheld.send': '发送并保存',
  'on.tap': '开启 tap',
  'off.tap': '关闭 tap',
  'on.probe': '开启选举探测',
  'off.probe': '关闭选举探测',
  byFlag: ({ source }) => `请在配置中设置 watch.${source}，或给 vivarium up 加上 --${source}。`,
  noTapInChroot: 'tap 会看到整棵节点树，因此只能用于不带 chroot 的连接。',
  reconnects: '更改后会重新连接，正在运行的任务将被中止。',
  connect: '连接',
  disconnect: '断开',
  open: '打开',
  moved: '此连接现已指向另一个集群，该集群有自己的页面地址。',
  'status.connected': '已连接。',
  'status.connecting': '连接中…',
  'status.disconnected': '已断开，Vivarium 不会访问这些服务器。',
  'status.replaced': '本次运行中，该集群的连接方式由命令行决定。',
  'status.failed': ({ fault }) => `无法打开：${fault}。Vivarium 每 30 秒重试一次。`,
  'status.unknown': '状态未知：Vivarium 服务器没有响应。',
};
