import { describe, expect, it } from 'vitest';
import type { PartitionNode, Registry } from '../../../src/pages/kafka/registry.ts';
import { deletedTopics } from '../../../src/pages/kafka/registry.ts';
import { MASKED, readAssignment, readState, type ZnodeText } from '../../../src/pages/kafka/registry-json.ts';
import { topicState } from '../../../src/pages/kafka/topic-state.ts';

const partition = (leader: number | null, isr: readonly number[] = []): PartitionNode => ({
  partition: 0,
  path: '/',
  replicas: [1, 3],
  state:
    leader === null
      ? null
      : readState(JSON.stringify({ version: 1, controller_epoch: 7, leader, leader_epoch: 0, isr })),
});
const state = (
  partitions: readonly PartitionNode[],
  assigned: ZnodeText = '{"version":1,"partitions":{"0":[1,3]}}',
) => {
  const topic = { name: 't', path: '/', assignment: readAssignment(assigned), partitions };
  return topicState(
    topic,
    (key, fill) => [key, ...Object.values(fill ?? {})].join(' '),
    () => '，',
  );
};

describe('state of a Kafka topic', () => {
  it('is in sync only if every partition is known to be', () => {
    expect(state([partition(1, [1, 3])])).toEqual({ isBad: false, text: 'topic.all' });
    expect(state([partition(null)])).toEqual({ isBad: false, text: 'topic.notKnown' });
    expect(state([partition(1, [1, 3]), partition(null)]).text).toBe('topic.someNotKnown 1');
    expect(state([], MASKED).text).toBe('topic.masked');
    expect(state([], 'not json').text).toBe('topic.notKnown');
    expect(state([], '{"version":1,"partitions":{}}').text).toBe('topic.noPartitions');
  });

  it('is no fault during a reassignment, unless an established replica is out of sync', () => {
    const moving = (isr: number[]) => [{ ...partition(1, isr), replicas: [4, 1, 3], adding: [4] }];
    expect(state(moving([1, 3]))).toEqual({ isBad: false, text: 'topic.reassigned 1' });
    expect(state(moving([1]))).toEqual({ isBad: true, text: 'topic.lagging 1，topic.reassigned 1' });
  });

  it('lists the worst problem first', () => {
    expect(state([partition(-1, [1]), partition(null)])).toEqual({
      isBad: true,
      text: 'topic.leaderless 1，topic.lagging 1，topic.someNotKnown 1',
    });
  });
});

it('Kafka topics marked for deletion are read from the names below delete_topics', () => {
  const pending = [{ what: 'delete_topics', path: '/admin/delete_topics', text: 'gone', names: ['gone'] }];
  expect([...deletedTopics({ pending } as unknown as Registry)]).toEqual(['gone']);
  expect(deletedTopics({ pending: [] } as unknown as Registry).size).toBe(0);
});
