export const en = {
  title: (name: string, root: string) => `Holds the metadata of ${name} at ${root}.`,
  clickhouse:
    'An older tree does not list the parts that were written or merged since, so tables can become read-only or detach data. If only the metadata is lost, SYSTEM RESTORE REPLICA rebuilds it from the data on the servers and is safer.',
  kafka:
    'An older tree lacks the topics, partition moves, settings and ACLs made since. Controller and leader epochs go back, and producer ids can be issued twice. Stop all brokers first, and compare the topics with their log folders before you start them.',
  bookkeeper:
    'An older tree lacks the ledgers created since, and bookies delete the data of ledgers that it does not list. Stop all bookies first, and keep a copy of their disks.',
  pulsar:
    'An older tree lacks the topics and ledgers created since, so their messages cannot be read, and subscriptions can point to deleted ledgers. Stop all brokers and bookies first.',
  solr: 'An older tree lacks the collections, shard splits and replicas made since, and Solr can delete cores that it does not list. Stop all Solr nodes first, and keep a copy of their cores.',
  hbase:
    'An older tree can name an outdated location of hbase:meta and outdated replication queues. Stop HBase first; it rebuilds most of its znodes at the start.',
  flink:
    'An older tree can point to checkpoints that were deleted since, and can start finished jobs again. Stop the JobManagers first, and start the jobs from savepoints.',
  hdfs: 'An older tree can name the wrong NameNode as the last active one, which is then fenced. It is safer to recreate these znodes with hdfs zkfc -formatZK.',
};
