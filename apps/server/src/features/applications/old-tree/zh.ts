import type { en } from './en.ts';

export const zh: typeof en = {
  title: (name, root) => `${root} 下有 ${name} 的元数据。`,
  clickhouse:
    '旧的树里没有此后写入或合并的 part，表可能变为只读，数据也可能被 detach。如果只是元数据丢失，用 SYSTEM RESTORE REPLICA 从服务器上的数据重建更安全。',
  kafka:
    '旧的树里没有此后的 topic、分区迁移、配置和 ACL。controller 和 leader 的 epoch 会回退，producer id 可能重复分配。请先停止所有 broker，核对 topic 与日志目录后再启动。',
  bookkeeper:
    '旧的树里没有此后创建的 ledger，而 bookie 会删除树中未列出的 ledger 的数据。请先停止所有 bookie，并保留其磁盘的副本。',
  pulsar:
    '旧的树里没有此后创建的 topic 和 ledger，其中的消息将无法读取，订阅也可能指向已删除的 ledger。请先停止所有 broker 和 bookie。',
  solr: '旧的树里没有此后的 collection、分片拆分和副本，Solr 可能删除树中未列出的 core。请先停止所有 Solr 节点，并保留 core 的副本。',
  hbase: '旧的树里，hbase:meta 的位置和复制队列可能已经过时。请先停止 HBase；它启动时会重建大部分 znode。',
  flink:
    '旧的树可能指向已删除的 checkpoint，也可能让已结束的作业重新运行。请先停止 JobManager，再从 savepoint 启动作业。',
  hdfs: '旧的树可能记错上一个 active NameNode，导致它被隔离（fence）。用 hdfs zkfc -formatZK 重建这些 znode 更安全。',
};
