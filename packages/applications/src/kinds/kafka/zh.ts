import { count } from '@vivarium/base';
import type { ApplicationMessages } from '../../application.ts';
import { neededBrokers } from './commands.ts';
import type { en } from './en.ts';
import type { KafkaZnode } from './znodes.ts';

const brokers = (ids: readonly string[]): string =>
  `broker ${ids.slice(0, 10).join('、')}${ids.length > 10 ? ' 等' : ''}`;

const ACLS = {
  is: '客户端的访问规则（ACL），由 kafka-acls.sh 写入。',
  ifDeleted:
    'broker 下次启动后不再有这些规则。客户端会失去权限；如果设置了 allow.everyone.if.no.acl.found，则所有人都能访问。',
};

const texts: ApplicationMessages<KafkaZnode> = {
  process: ['broker'],
  unit: ['分区'],
  copy: ['副本'],
  roles: {
    broker: { noun: 'broker', label: 'broker', impact: '它会离开集群，其分区由持有副本的其他 broker 接管。' },
  },
  leaders: { controller: 'controller', kraftController: 'KRaft controller' },
  columns: {
    name: 'Topic',
    part: '分区',
    endpoints: '监听地址',
    rack: '机架',
    replicas: '分配的副本',
    isr: 'ISR',
    epoch: 'Leader epoch',
  },
  summary({ facts: { brokers: online, isKraft }, leaders: [leader] = [], processes }) {
    if (leader?.holder.is !== 'held' || typeof online !== 'number') return undefined;
    const { by } = leader.holder;
    const epoch = leader.term === undefined ? '' : `，epoch 为 ${leader.term}`;
    const all = Math.max(online, processes?.length ?? 0);
    const live =
      all > online ? `${count(all)} 个 broker 中有 ${count(online)} 个` : `${count(online)} 个 broker `;
    if (!isKraft) return `${live}在线。controller 是 broker ${by}${epoch}。`;
    const stage =
      online === 0
        ? 'Kafka 正在或已经迁移到 KRaft。'
        : `Kafka 正在迁移到 KRaft：还有 ${count(online)} 个 broker 处于 ZooKeeper 模式。`;
    return `${stage}节点 ${by} 是 KRaft controller${epoch}。`;
  },
  legend: '副本在 ISR 中且其 broker 已注册，才算正常；否则即为未同步。',
  advice: {
    gone: ({ model }) => ({
      consequence: '生产和消费都会失败，除非 broker 只是与 ZooKeeper 断开了连接。',
      fix:
        model.unusedSinceMs === undefined
          ? '请确认 broker 正在运行。如果它们仍在运行，请在 server.log 中查找无法注册的原因。'
          : '带有旧数据的 broker 会因 cluster ID 不同而退出。请保留它的 meta.properties：这棵树中没有它的任何 topic。',
    }),
    noLeader: () => ({
      consequence: '分区无法选出新的 leader，也无法创建或删除 topic。',
      fix: '请在各 broker 的 controller.log 中查找选举失败的原因。',
    }),
    leaderChanges: () => ({
      consequence: '每个新 controller 都要重新加载全部元数据，分区的故障切换因此延迟。',
      fix: '请在 broker 的日志中查找 ZooKeeper 会话过期和长时间的垃圾回收。',
    }),
    unitsDown: ({ units, gone }) => {
      const text = `${count(units.length)} 个分区拒绝写入`;
      if (units.every(({ refusesWrites }) => refusesWrites))
        return {
          text,
          consequence: 'ISR 少于 min.insync.replicas，acks=all 的生产者会收到 NotEnoughReplicas。',
          fix: `${gone.length === 0 ? '请检查不在 ISR 中的 broker' : `请确认不在 ISR 中的 ${brokers(gone)} 正在运行`}。列出这些分区：`,
        };
      const needed = neededBrokers(units, gone);
      return {
        ...(units.some(({ refusesWrites }) => refusesWrites) && { text }),
        consequence: '这些分区无法生产和消费。',
        fix:
          needed.length === 0
            ? '请检查相关 broker 的日志目录是否故障，并在 controller 的 state-change.log 中查找失败的选举。列出这些分区：'
            : `请确认这些分区所需的 ${brokers(needed)} 正在运行。用 unclean 选举选出未同步的副本会丢失消息。列出这些分区：`,
      };
    },
    copiesMissing: ({ units, gone }) => ({
      text: `${count(units.length)} 个分区有副本未同步`,
      consequence:
        '若再有 broker 故障，这些分区可能不可用。如果 server.properties 中的 min.insync.replicas 大于 ISR 的数量，它们现在就已拒绝写入。',
      fix:
        gone.length === 0
          ? '请检查不在 ISR 中的 broker：'
          : `请确认不在 ISR 中的 ${brokers(gone)} 正在运行。列出这些分区：`,
    }),
    backlog: ({ backlog }) =>
      backlog.name === 'delete_topics'
        ? {
            consequence: '这些 topic 仍占用磁盘，也无法重新创建。',
            fix: '删除要等待持有副本的所有 broker，以及该 topic 的重分配。请确认这些 broker 正在运行，且 delete.topic.enable 为 true。',
          }
        : {
            consequence: '该任务没有执行，也无法在此提交同类任务。',
            fix: '请在 controller 的 controller.log 中查找原因。',
          },
  },
  znodes: {
    root: () => ({
      is: '集群的元数据：broker、topic、配置和 ACL。',
      ifDeleted: '集群会丢失所有 topic 的信息，带有数据的 broker 将拒绝启动。',
    }),
    broker: ({ id }) => ({
      is: `broker ${id} 的注册信息，随其会话存在。`,
      ifDeleted: 'controller 会认为该 broker 已宕机，并转移其 leader。它要重启或建立新会话后才会重新注册。',
    }),
    brokers: () => ({
      is: '在线 broker 的列表。',
      ifDeleted: 'controller 会认为所有 broker 都已宕机，必须重启它们。',
    }),
    topics: () => ({
      is: 'topic 的列表。',
      ifDeleted: '集群会丢失所有 topic 的信息。消息仍在磁盘上，但无法读取。',
    }),
    topic: ({ topic }) => ({
      is: `topic ${topic}，记录每个分区位于哪些 broker。`,
      ifDeleted: 'controller 会丢失该 topic 的记录，但 broker 不会删除它的消息。',
      ifChanged: 'controller 不会因这样的修改而迁移副本。请使用 kafka-reassign-partitions.sh。',
    }),
    partition: ({ topic, partition }) => ({
      is: `${topic} 的分区 ${partition} 的 leader 和 ISR，由 controller 写入。`,
      ifDeleted: 'Kafka 将无法得知哪些副本已同步，可能选出落后的副本而丢失消息。',
      ifChanged: 'ISR 有误时，Kafka 可能选出落后的副本而丢失消息。',
    }),
    controller: () => ({
      is: '当前的 controller。',
      ifDeleted:
        'broker 会重新选举 controller，由它重新加载全部元数据。在迁移到 KRaft 期间，这会让 KRaft controller 失去对集群的控制；回滚时应先移除它们。',
    }),
    epoch: () => ({
      is: 'controller 的任期编号，每个新 controller 都会将它加一。',
      ifDeleted: 'epoch 会从头计数，运行中的 broker 会把新 controller 当作过期的而忽略。',
      ifChanged: 'controller 会在下次写入时卸任。broker 会忽略 epoch 更小的 controller。',
    }),
    clusterId: () => ({
      is: '集群的 ID。每个 broker 也把它保存在 meta.properties 中。',
      ifDeleted: '下一个启动的 broker 会生成新的 ID，带有数据的 broker 随后将拒绝启动。',
    }),
    deletion: ({ topic }) => ({
      is: `删除 topic ${topic} 的请求。`,
      ifDeleted: '已经开始的删除不会因此停止，该 topic 可能只被删除一部分。',
    }),
    reassignment: () => ({
      is: '分区迁移计划，完成后由 controller 删除。',
      ifDeleted: '已经开始的迁移不会撤销，分区可能同时保留新旧副本。',
    }),
    topicConfig: ({ topic }) => ({
      is: `topic ${topic} 的配置，由 kafka-configs.sh 写入。`,
      ifDeleted: 'broker 重启后会使用默认配置。如果保留时间变短或不再 compact，消息会被删除。',
      ifChanged: '这一修改在 broker 重启后才会生效。请使用 kafka-configs.sh。',
    }),
    user: ({ user }) => ({
      is: `用户 ${user} 的 SCRAM 凭据和配额。`,
      ifDeleted: '在此后重启过的 broker 上，该用户将无法通过 SCRAM 认证。',
    }),
    brokerConfig: ({ id }) => ({
      is: `broker ${id} 的动态配置，可能含有加密的密码。`,
      ifDeleted: 'broker 重启后会使用 server.properties，其中可能缺少 keystore 和密码。',
    }),
    token: () => ({
      is: '一个委托令牌（delegation token）。',
      ifDeleted: '在此后重启过的 broker 上，客户端将无法用此令牌认证。',
    }),
    acls: () => ACLS,
    prefixedAcls: () => ACLS,
    producerIds: () => ({
      is: '最近分配的一段 producer ID。',
      ifDeleted: 'producer ID 会被重复分配，broker 可能拒绝消息，或把它们当作重复消息丢弃。',
    }),
    consumerGroup: ({ group }) => ({
      is: `消费组 ${group} 的成员和 offset，其消费者直接使用 ZooKeeper。`,
      ifDeleted: '这些消费者会丢失消费位置，从而跳过或重复读取消息。',
    }),
    migration: () => ({
      is: '迁移到 KRaft 的进度，由 KRaft controller 写入。',
      ifDeleted: '正在进行的迁移会丢失进度。只应在回滚过程中或回滚之后删除它。',
    }),
  },
  oldTree:
    '旧的树里没有此后的 topic、分区迁移、配置和 ACL。controller 和 leader 的 epoch 会回退，producer ID 可能重复分配。请先停止所有 broker，核对 topic 与日志目录后再启动。',
};

export const zh: typeof en = {
  texts,
  notes: {
    masked: '已隐藏',
    unreadable: '无法读取',
    unknownFormat: '未知格式',
    noRack: '未设机架',
    noState: '没有 state 节点',
    empty: '没有分区',
    deleted: '正在删除',
    stale: '由 KRaft 管理',
    unlisted: '无法列出 topic，因此其分区的状态未知。',
    prepared: '已准备迁移到 KRaft，其 controller 尚未复制元数据。',
    kraft: 'KRaft 模式的 broker 不在 ZooKeeper 中注册。迁移完成后，本页的内容不再更新。',
  },
  raw: (text) => (text === '' ? '没有数据' : `未知格式：${text}`),
  moving: (adding, removing) =>
    `重分配将${[
      ...(adding.length > 0 ? [`加入 ${adding.join('、')}`] : []),
      ...(removing.length > 0 ? [`移除 ${removing.join('、')}`] : []),
    ].join('，')}`,
  movingTo: (target) => `正在重分配到 ${target.join('、')}`,
  lowEpoch: (epoch, kraft) =>
    `回滚前，请把 controller_epoch（${epoch}）调到大于 KRaft 的 epoch（${kraft}），否则分区可能离线（KAFKA-20488）。`,
  offline: (n, path) => ({
    text: `记录显示 ${count(n)} 个分区没有 leader`,
    evidence: `${path} 中没有 leader。`,
    source: '迁移期间由 KRaft controller 写入的 znode',
    consequence: '这些分区的生产和消费都会失败。如果迁移已经完成，则该记录已过时。',
    fix: '请向 Kafka 查询不可用的分区。如果没有，请静默这个问题。',
  }),
  leftover: (path) => ({
    text: '从 KRaft 回滚后遗留了 migration 节点',
    evidence: `${path} 表明元数据已经复制，但当前没有 KRaft controller。`,
    source: 'controller 和 migration 节点',
    consequence: '再次迁移时，Kafka 会跳过元数据的复制。',
    fix: `请用 kafka-metadata-quorum.sh 确认 KRaft controller 是否仍在运行。在按 Kafka 的指南完成或回滚迁移之前，它们需要 ${path}。`,
  }),
};
