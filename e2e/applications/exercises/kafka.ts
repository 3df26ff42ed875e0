import type { KafkaCluster } from '../../harness/kafka-cluster.ts';
import { until } from '../../harness/until.ts';
import type { Exercises } from '../driver.ts';
import type { Site } from '../site.ts';

/** The cluster has the brokers 1 and 2, and no partition that is only on broker 1. */
export function kafkaExercises(site: Site, cluster: KafkaCluster): Exercises {
  const topics = (line: string, ...more: string[]) =>
    cluster.tool('TopicCommand', ...line.split(' '), ...more);
  const timeouts = site.write('admin.properties', 'default.api.timeout.ms=15000\nrequest.timeout.ms=10000\n');
  const describe = (...filter: string[]) => topics('--describe --command-config', timeouts, ...filter);
  const start = async (id: number) => {
    cluster.startBroker(id);
    await until(`broker ${id} registers`, () => site.zookeeper.exists(`/brokers/ids/${id}`));
  };
  return {
    async complaint() {
      try {
        // This filter also lists the partitions without a leader.
        const [, topic, leader] =
          /Topic: (\S+).*Leader: (\S+)/.exec(await describe('--under-min-isr-partitions')) ?? [];
        return topic === undefined ? null : `${topic} is under min ISR, leader ${leader}`;
      } catch (error) {
        if (!String(error).includes('Timed out')) throw error;
        return 'kafka-topics times out';
      }
    },
    routines: {
      'a topic is created': () => topics('--create --topic audit --replica-assignment 1'),
      'partitions are added': () => topics('--alter --topic audit --partitions 3'),
      'a partition is reassigned'() {
        const partitions = [{ topic: 'audit', partition: 0, replicas: [2] }];
        const plan = site.write('plan.json', JSON.stringify({ version: 1, partitions }));
        return cluster.tool(
          'reassign.ReassignPartitionsCommand',
          '--execute',
          '--reassignment-json-file',
          plan,
        );
      },
      'a topic is deleted': () => topics('--delete --topic audit'),
      'a broker is restarted': () => cluster.killBroker(1, 'SIGTERM').then(() => start(1)),
    },
    faults: {
      'a broker is killed, with min.insync.replicas=2': {
        async cause() {
          await topics('--create --topic pay --replica-assignment 2:1 --config min.insync.replicas=2');
          await cluster.killBroker(1);
          return { rule: 'application-unit-down', names: ['pay', 'rejecting writes', 'broker 1'] };
        },
        repair: () => start(1),
      },
      'all brokers are killed': {
        cause: () => cluster.end().then(() => ({ rule: 'application-gone', names: [] })),
        repair: () => Promise.all([start(1), start(2)]),
      },
    },
  };
}
