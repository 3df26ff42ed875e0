import { OpCode } from '@vivarium/jute';
import type { Ensemble } from './ensemble.ts';
import { prepareCloseSession } from './prepare-close-session.ts';
import { prepareMulti } from './prepare-multi.ts';
import { prepareReconfig } from './prepare-reconfig.ts';
import { prepareDeleteContainer, prepareOne, prepareSetAcl } from './prepare-znode.ts';
import type { ServerState } from './server-state.ts';
import type { PreparedWrite, WriteContext } from './write-checks.ts';
import type { WriteRequest } from './write-request.ts';

/**
 * Validates a write against the tree, including all pending changes, and adds its own changes to the pending ones.
 * `ensemble` is null for a standalone member. Source: Apache's PrepRequestProcessor.
 */
export function prepareWrite(
  state: ServerState,
  context: WriteContext,
  request: WriteRequest,
  ensemble: Ensemble | null = null,
): PreparedWrite {
  switch (request.type) {
    case OpCode.setACL:
      return prepareSetAcl(state, context, request);
    case OpCode.multi:
      return prepareMulti(state, context, request.ops);
    case OpCode.closeSession:
      return prepareCloseSession(state, context);
    case OpCode.reconfig:
      return prepareReconfig(state, context, request, ensemble);
    case OpCode.deleteContainer:
      return prepareDeleteContainer(state, context, request.path);
  }
  return prepareOne(state, context, request);
}
