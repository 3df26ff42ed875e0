import type { Message } from '../../../shared/i18n/message.ts';
import { count } from '../../../shared/i18n/plural.ts';
import { SPAN_ZH } from '../../../shared/i18n/span-text.ts';
import type { en } from './en.ts';

export const zh: Record<keyof typeof en, Message> = {
  ...SPAN_ZH,
  title: '需要处理',
  order: '最紧急的在前',
  todo: '应对措施',
  'memberDown.title': ({ name }) => `${name} 无应答`,
  'memberDown.text': ({ cause, span }) => `已有 ${span}无应答：${cause}。`,
  'memberDown.losable': ({ n }) =>
    Number(n) === 0
      ? '再失去一个投票成员，就无法写入。'
      : `目前仍可写入；再有 ${Number(n) + 1} 个投票成员故障，写入就会中断。`,
  'memberDown.next': ({ name }) => `打开 ${name}`,
  'memberBehind.title': ({ name, n }) => `${name} 落后 ${count(n)} 个事务`,
  'memberBehind.text': ({ span }) => `已持续 ${span}。连接到它的客户端读到的是旧数据。请检查其磁盘和网络。`,
  'sessionSilent.title': ({ who }) => `${who} 失去联系`,
  'sessionSilent.text': ({ heard, left }) =>
    `上次收到该客户端的消息是在 ${heard}前，其会话将在 ${left}后过期。`,
  'sessionSilent.loses': ({ n }) => `届时会删除 ${count(n)} 个临时节点。`,
  'sessionSilent.next': '查看会话',
  'role.other': ({ name }) => `位于 ${name} 的客户端`,
  'replicationQueue.title': ({ replica }) => `ClickHouse ${replica} 复制滞后`,
  'replicationQueue.text': ({ table, n }) =>
    `${table} 的复制队列中有 ${count(n)} 项在等待，在该副本上查询会缺少最新的数据。原因见 system.replication_queue。`,
  'replicationQueue.next': '打开队列',
  'replicationQueue.clause': ({ replica }) => `${replica} 复制滞后。`,
  'replicationQueue.figure': ({ n }) => `${count(n)} 项等待`,
  'shrunkIsr.title': ({ n }) => `${count(n)} 个 Kafka 分区有副本未同步`,
  'shrunkIsr.text': ({ span, topics }) =>
    `已持续 ${span}，涉及 ${topics}。若再有 broker 故障，这些分区可能不可用。请检查不在 ISR 中的 broker。`,
  'shrunkIsr.next': '打开 topic',
  'shrunkIsr.clause': ({ n }) => `${count(n)} 个分区未同步。`,
  'lockHeld.title': ({ holder }) => `${holder} 一直不释放锁`,
  'lockHeld.text': ({ path, span, n }) =>
    `它持有 ${path} 已 ${span}，${count(n)} 个客户端在等待。如果它已卡死，请结束其会话。`,
  'lockHeld.next': '查看锁',
  'lockHeld.clause': ({ span }) => `锁已被持有 ${span}。`,
  'queueGrows.title': ({ path }) => `队列 ${path} 不断积压`,
  'queueGrows.text': ({ n, rate, span }) =>
    `${count(n)} 项在等待，过去 ${span}内每分钟增加 ${rate} 项。任务会延迟，队列还可能长到无法列出。请检查消费者是否在运行，或增加消费者。`,
  'queueGrows.next': '打开队列',
  'queueGrows.clause': '队列不断积压。',
  'manyConnections.title': ({ host, n }) => `${host} 与同一成员有 ${count(n)} 个连接`,
  'manyConnections.text': ({ name, limit }) =>
    `${name} 对每台主机最多接受 ${count(limit)} 个连接（maxClientCnxns）。请查找打开过多连接的客户端。`,
  'manyConnections.next': '查看会话',
  'largeZnode.title': ({ name, size }) => `znode ${name} 的数据达到 ${size}`,
  'largeZnode.text': ({ limit }) =>
    `ZooKeeper 拒绝超过 ${limit} 的写入（jute.maxbuffer），此 znode 已接近该上限。请减少单个 znode 中的数据。`,
  'largeZnode.list.title': ({ name, size }) => `${name} 的子节点名称合计 ${size}`,
  'largeZnode.list.text': ({ limit }) =>
    `子节点名称列表超过 ${limit}（jute.maxbuffer）后，客户端将无法列出子节点。请删除一部分，或分散到多个父节点下。`,
  'largeZnode.assumed': '所示上限是默认值，成员的实际上限可能不同。',
  'largeZnode.next': '打开 znode',
  'largeZnode.clause': ({ name }) => `${name} 接近大小上限。`,
  'outage.start': ({ names }) => `启动 ${names}`,
  'outage.start.some': ({ n, names }) => `启动 ${names} 中的 ${n} 个`,
  'outage.start.weighted': '选出 leader 需要在过半数的分组中各获得过半权重。',
  'outage.uncertain': '已观测的成员均无应答，其他成员可能仍在服务。请检查这些成员及其连接。',
  'outage.start.one': ({ needed, voters }) =>
    `启动其中一个即可：选出 leader 需要 ${voters} 个投票成员中的 ${needed} 个。`,
  'outage.start.more': ({ n, needed, voters }) =>
    `请至少启动其中 ${n} 个：选出 leader 需要 ${voters} 个投票成员中的 ${needed} 个。`,
  'outage.none': '没有投票成员应答。请检查服务器是否在运行，以及 Vivarium 能否连接到它们。',
  'outage.next': '打开集群页',
  'outage.or': ' 或 ',
  'outage.clients': ({ n }) => `${count(n)} 个客户端连接中断`,
  'outage.clients.text': '没有 leader 时会话不会过期，因此锁和临时节点都会保留。',
  'outage.clients.next': '查看会话',
};
