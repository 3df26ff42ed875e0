import { ErrorCode } from '@vivarium/jute';
import { expect, it, vi } from 'vitest';
import type { Ensemble } from '../../src/pipeline/ensemble.ts';
import { prepareReconfig } from '../../src/pipeline/prepare-reconfig.ts';
import type { ServerState } from '../../src/pipeline/server-state.ts';
import type { WriteContext } from '../../src/pipeline/write-checks.ts';

it.each([
  ['nextLeader=any', null],
  ['nextLeader=ANY', null],
  ['NEXTLEADER=2', 2],
])('a reconfig with %s asks for a hand-over with the successor %s', (newMembers, successor) => {
  const state = { config: { skipAcl: true }, pending: { find: () => ({}) } } as unknown as ServerState;
  // Refuse the hand-over, so that no transaction is prepared.
  const handOver = vi.fn(() => ErrorCode.badArguments);
  const request = { joiningServers: null, leavingServers: null, newMembers, curConfigId: -1 };
  prepareReconfig(state, {} as WriteContext, request, { handOver } as unknown as Ensemble);
  expect(handOver).toHaveBeenCalledWith(successor);
});
