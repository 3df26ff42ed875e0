import { KafkaCluster } from '../../harness/kafka-cluster.ts';
import { until } from '../../harness/until.ts';
import { type Driver, fromFix } from '../driver.ts';
import { kafkaExercises } from '../exercises/kafka.ts';

const BROKERS = [1, 2];
const RECORDS = 500;

export const kafka: Driver = {
  kind: 'kafka',
  name: 'Kafka 3.9.1',
  outage: 'the only broker of a partition is killed',
  async start(site) {
    const cluster = await KafkaCluster.start(site.connectString, BROKERS);
    site.atEnd(() => cluster.end());
    await until('the brokers register', async () => {
      return (await site.zookeeper.exists('/brokers/ids'))?.numChildren === BROKERS.length;
    });
    // Only clicks has no other replica to fail over to.
    await cluster.tool('TopicCommand', '--create', '--topic', 'orders', '--replica-assignment', '2:1');
    await cluster.tool('TopicCommand', '--create', '--topic', 'clicks', '--replica-assignment', '2');
    let acknowledged = 0;
    return {
      exercises: kafkaExercises(site, cluster),
      async works() {
        const partitions = await cluster.describe('orders|clicks');
        return partitions.length === 2 && partitions.every(({ leader }) => BROKERS.includes(leader));
      },
      async breakIt() {
        const sent = await cluster.tool(
          'VerifiableProducer',
          '--topic',
          'clicks',
          '--acks',
          '-1',
          '--max-messages',
          `${RECORDS}`,
        );
        acknowledged = sent.match(/producer_send_success/g)?.length ?? 0;
        await cluster.killBroker(2);
        return { rule: 'application-unit-down', names: ['clicks', 'broker 2'] };
      },
      async count() {
        const range = ['--partition', '0', '--offset', 'earliest', '--max-messages', `${acknowledged}`];
        const read = await cluster.tool(
          'consumer.ConsoleConsumer',
          '--topic',
          'clicks',
          ...range,
          '--timeout-ms',
          '60000',
        );
        return { acknowledged, found: new Set(read.match(/^\d+$/gm)).size };
      },
      async follow(finding) {
        const id = Number(fromFix(finding, /are running \(broker (\d+)/));
        cluster.startBroker(id);
        return `started broker ${id}`;
      },
    };
  },
};
