import { ErrorCode, parentOf } from '@vivarium/jute';
import { hasCode, type Term } from './term.ts';

/**
 * Creates a node and its missing ancestors. Like Curator, it creates containers, which the server deletes after their
 * last child is gone. Servers before 3.5 get persistent nodes.
 */
export async function ensurePath(term: Term, path: string): Promise<void> {
  if (path === '/') return;
  for (;;) {
    try {
      await createOne(term, path);
      return;
    } catch (error) {
      if (!hasCode(error, ErrorCode.noNode)) throw error;
      await ensurePath(term, parentOf(path));
    }
  }
}

async function createOne(term: Term, path: string): Promise<void> {
  const { client } = term;
  try {
    await term.repeat((call) => client.createNode(path, null, { ...call, mode: 'container' }));
  } catch (error) {
    if (hasCode(error, ErrorCode.nodeExists)) return;
    if (!hasCode(error, ErrorCode.unimplemented)) throw error;
    try {
      await term.repeat((call) => client.createNode(path, null, call));
    } catch (second) {
      if (!hasCode(second, ErrorCode.nodeExists)) throw second;
    }
  }
}
