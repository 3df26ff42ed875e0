import type { Message } from '../i18n/message.ts';
import type { en } from './en.ts';

const of = (before: string, text: string | number | undefined, behind = ''): string =>
  text === undefined || text === '' ? '' : `${before}${text}${behind}`;

export const zh: Record<keyof typeof en, Message> = {
  demo: '演示',
  pause: '暂停演示',
  resume: '继续演示',
  start: '启动演示',
  menu: '演示客户端',
  rate: ({ n, max }) => `每秒 ${n} 次写入（上限 ${max} 次）`,
  paused: '已暂停：没有写入，会话保留',
  idle: '所有演示客户端已关闭',
  about: 'Vivarium 运行的示例客户端，连接的是内嵌成员。它们的节点都在这里列出的路径下。',
  switchAll: ({ actor }) => `运行“${actor}”`,
  switchOne: ({ client }) => `运行 ${client}`,
  clients: '客户端',
  simulated: '模拟：只有 znode，没有真实进程',
  removing: '正在删除演示节点',
  trouble: '无法写入，正在重试',
  taken: ({ path }) => `无法运行：${path} 已存在，且不是演示数据`,
  'actor.locks': '争用锁的客户端',
  'actor.masters': '选主',
  'actor.queue': '工作队列',
  'actor.group': '组成员',
  'actor.configuration': '共享配置',
  'actor.registry': '类似 Kafka 的注册表',
  'actor.smallSolr': '三节点的 Solr',
  'actor.kafka': 'Kafka，1.8 万个 znode',
  'actor.clickhouse': 'ClickHouse，1.6 万个 znode',
  'actor.solr': 'Solr，4000 个 znode',
  'actor.hbase': 'HBase，1000 个 znode',

  try: '试一试',
  'try.stop': ({ client }) => `停止 ${client}`,
  'try.start': ({ client }) => `启动 ${client}`,
  'try.returns': ({ n }) => `停止的节点会在 ${n} 分钟后自动启动。`,
  'try.paused': '继续演示后才能停止或启动节点。',
  'try.stopOne': '停止一个 Solr 节点',
  'try.startOne': '启动 Solr 节点',
  'try.will': ({ client }) => `停止模拟节点 ${client}，并查看它的分片受到什么影响。`,

  remove: '删除演示数据',
  'remove.title': '删除演示及其数据？',
  'remove.what': '结束所有演示客户端的会话，并删除 /demo 和以下路径，连同其下的所有节点：',
  'remove.other':
    '其他客户端在这些路径下创建的节点也会被删除，且无法撤销。/demo 之外的路径只有由演示创建时才会删除。',
  'remove.again': '可在“搜索和命令”（Ctrl+K）中重新启动演示。',
  'remove.submit': '删除',
  'remove.begun': '正在删除演示数据',

  textbook: '示例演示',
  'textbook.caption': '使用 /demo 下的节点',
  runScenario: '运行',
  scenarioRunning: '运行中…',
  'state.running': '运行中',
  'state.done': '已结束',
  'state.failed': '提前停止',
  failure: '示例未能完成。请确认集群的多数派正常，然后重新运行。',
  'failure.details': '错误信息（英文）',
  show: '显示图示',
  facts: '示例中的事件',
  'scenario.masterElection': '选主',
  'scenario.competingLock': '三方争用一把锁',
  'scenario.configurationBroadcast': '配置变更通知',
  'scenario.groupMembership': '组成员',
  'scenario.workQueue': '工作队列',
  'description.masterElection':
    '客户端 A 创建 master-0000000000，成为主节点；客户端 B 创建 master-0000000001，作为备节点等待。A 宕机，会话过期后它的 znode 被删除，由 B 接替。A 重启后创建 master-0000000002，作为备节点等待。',
  'description.competingLock':
    '三个进程申请同一把锁。每个进程创建一个临时顺序节点，只对前一个节点设置 watch，因此释放时只唤醒一个客户端。',
  'description.configurationBroadcast':
    '发布者更新一个 znode。每个订阅者都 watch 这个 znode，并在每次变更后读取新数据。',
  'description.groupMembership':
    '客户端通过创建临时节点加入组，彼此可见。一个正常离开，一个宕机，其余成员都会收到通知。',
  'description.workQueue':
    '生产者放入条目，消费者逐个认领。一个消费者在处理条目时宕机，该条目由另一个消费者完成，没有条目丢失。',

  'fact.connected': ({ client }) => `${client} 已连接`,
  'fact.died': ({ client }) => `${client} 宕机`,
  'fact.sessionLost': ({ client }) => `${client} 的会话已丢失`,
  'fact.registered': ({ client, node }) => `${client} 注册${of('为 ', node)}`,
  'fact.waits': ({ client, node, about }) =>
    `${client} 等待锁${of('，节点 ', node)}${of('，对 ', about, ' 设置 watch')}`,
  'fact.holds': ({ client, node }) => `${client} 持有锁${of('，节点 ', node)}`,
  'fact.released': ({ client, node }) => `${client} 释放锁${of('，删除 ', node)}`,
  'fact.leads': ({ client, node }) => `${client} 成为主节点${of('，节点 ', node)}`,
  'fact.standsBy': ({ client, node, about }) =>
    `${client} 作为备节点${of('，节点 ', node)}${of('，对 ', about, ' 设置 watch')}`,
  'fact.published': ({ client, node, about }) =>
    `${client} 更新${of(' ', node)}${of(/^\d+$/.test(String(about)) ? '（版本 ' : '（', about, '）')}`,
  'fact.told': ({ client, about }) => `${client} 收到通知${of('：版本 ', about)}`,
  'fact.joined': ({ client, node }) => `${client} 加入组${of('，节点 ', node)}`,
  'fact.left': ({ client }) => `${client} 离开组`,
  'fact.seesJoin': ({ client, about }) => `${client} 看到 ${about} 加入组`,
  'fact.seesLeave': ({ client, about }) => `${client} 看到 ${about} 离开组`,
  'fact.put': ({ client, node, about }) => `${client} 放入条目${of(' ', node)}${of('（', about, '）')}`,
  'fact.claimed': ({ client, node, about }) => `${client} 认领条目${of(' ', node)}${of('（', about, '）')}`,
  'fact.finished': ({ client, node, about }) =>
    `${client} 处理完条目${of(' ', node)}${of('（', about, '）')}`,
};
