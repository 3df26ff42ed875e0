import type { AclTreeBody } from '@vivarium/contract';
import type { Job } from '../job.ts';
import { writeAll } from '../job-writes.ts';
import { readSubtree, type Walked } from '../read-subtree.ts';
import { type AclBefore, aclInverse, aclWrite } from './acl-write.ts';
import type { Tools } from './tools.ts';

/** Sets the same ACL on every node of a subtree, because ACLs are not inherited. */
export async function aclTree(job: Job, tools: Tools): Promise<void> {
  const { acl } = job.spec.body as AclTreeBody;
  job.names('set', 'same', 'failed');
  const wanted = JSON.stringify(acl.map(({ scheme, id, perms }) => ({ scheme, id, perms })));
  const ledger = await tools.undo.begin(job.id);
  try {
    for await (const chunk of readSubtree(job, tools, job.spec.path, { data: false, acl: true })) {
      const others = chunk.filter((node) => node.acl === undefined || JSON.stringify(node.acl) !== wanted);
      job.add('same', chunk.length - others.length);
      const results = await writeAll(
        job,
        tools,
        ledger,
        others.map((node) => aclWrite(beforeOf(node), acl)),
      );
      for (const [at, node] of others.entries()) {
        const result = results[at];
        if (result === undefined) continue;
        if ('code' in result) {
          job.add('failed');
          job.item('failed', node.path, { detail: result.code });
          continue;
        }
        job.add('set');
        const back = aclInverse(beforeOf(node), result.value.aversion);
        if (back !== null) ledger.did(back);
      }
      job.advance(chunk.length);
    }
  } finally {
    job.offer(await ledger.close());
  }
}

function beforeOf({ path, stat, acl }: Walked): AclBefore {
  return { path, stat, acl: acl ?? null };
}
