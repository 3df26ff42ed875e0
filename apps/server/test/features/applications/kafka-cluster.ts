import { RecordedTree } from '../../../../../packages/applications/test/recorded-tree.ts';

/** A Kafka cluster of three brokers whose topics have one partition each, on brokers 1 and 2. */
export class Kafka {
  readonly tree = new RecordedTree({ '/kafka/controller_epoch': { text: '1' }, '/kafka/brokers/topics': {} });
  #sessions = 0;
  #epoch = 0;

  constructor(topics = 1) {
    for (const id of [1, 2, 3]) this.start(id);
    this.elect(3);
    for (let index = 0; index < topics; index += 1) {
      this.tree.add(`/kafka/brokers/topics/t${index}`, { text: '{"version":2,"partitions":{"0":[1,2]}}' });
      this.state(index, 1, [1, 2]);
    }
  }

  start(id: number): void {
    this.tree.add(`/kafka/brokers/ids/${id}`, { text: '{}', session: String(++this.#sessions) });
  }

  stop(id: number): void {
    this.tree.delete(`/kafka/brokers/ids/${id}`);
  }

  elect(brokerid: number): void {
    const epoch = ++this.#epoch;
    this.tree.add('/kafka/controller', {
      text: JSON.stringify({ version: 1, brokerid }),
      session: '1',
      stat: { createdMs: epoch },
    });
    this.tree.add('/kafka/controller_epoch', { text: String(epoch) });
  }

  state(topic: number, leader: number, isr: number[], changedMs = 0): void {
    const text = JSON.stringify({ version: 1, leader, isr, leader_epoch: 0 });
    this.tree.add(`/kafka/brokers/topics/t${topic}/partitions/0/state`, { text, stat: { changedMs } });
  }
}
