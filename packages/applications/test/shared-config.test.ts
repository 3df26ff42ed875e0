import { expect, it } from 'vitest';
import { kafka } from '../src/kinds/kafka/kafka.ts';
import { meaningsOf } from '../src/meanings/meanings.ts';
import type { OwnerLookup } from '../src/meanings/owners.ts';

const owners = {
  within: async () => ({ name: 'Kafka', isKnown: true, root: '/' }),
} as unknown as OwnerLookup;

it.each([
  ['/config', true],
  ['/config/topics/orders', true],
  ['/config/changes', true],
  ['/config/orders,prod/http.timeout', false],
  ['/config/users-service', false],
])('with Kafka at the root, whether %s is called one of its znodes is %s', async (path, isKafkas) => {
  const { own } = await meaningsOf(path, [{ application: kafka, root: '/', certainty: 'certain' }], owners);
  expect(own !== null).toBe(isKafkas);
});
