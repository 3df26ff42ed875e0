import { ErrorCode, parentOf } from '@vivarium/jute';
import type { CallOptions } from './call.ts';
import type { CreateCallOptions } from './options.ts';
import { hasCode } from './recipes/term.ts';
import type { ZooKeeper } from './zookeeper.ts';

/** Calls `create`. If the parent of `path` is missing, creates it with its own parents and calls `create` again. */
export async function withParents<T>(
  client: ZooKeeper,
  path: string,
  { signal, deadlineMs }: CallOptions,
  create: () => Promise<T>,
): Promise<T> {
  try {
    return await create();
  } catch (error) {
    // A missing root is a missing chroot, which is not this client's to create.
    if (!hasCode(error, ErrorCode.noNode) || path.lastIndexOf('/') === 0) throw error;
  }
  const options: CreateCallOptions = {
    parents: true,
    ...(signal === undefined ? {} : { signal }),
    ...(deadlineMs === undefined ? {} : { deadlineMs }),
  };
  await client.createNode(parentOf(path), null, options).catch((error: unknown) => {
    if (!hasCode(error, ErrorCode.nodeExists)) throw error;
  });
  return create();
}
