import { recordedNames } from '@vivarium/base';
import { expect, it } from 'vitest';
import { member } from '../ensemble/members.ts';
import { summary } from './failovers.ts';

it('names the members of a stored failover as recorded, after their ids have moved to other members', () => {
  const byPosition = ['zk-3', 'zk-1'].map((name, index) => ({ id: index + 1, name }));
  const byServerId = [1, 2, 3].map((id) => member(id));
  const nameOf = recordedNames({ ...summary, members: byPosition }, { members: byServerId });
  expect([nameOf(1), nameOf(2)]).toEqual(['zk-3', 'zk-1']);
});
