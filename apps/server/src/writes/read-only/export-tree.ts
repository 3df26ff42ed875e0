import { createReadStream } from 'node:fs';
import { open } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import {
  type ExportTail,
  isMaskedAcl,
  maskDigests,
  type TextExportedNode,
  type TextExportHead,
} from '@vivarium/contract';
import type { Stat } from '@vivarium/jute';
import type { MaskPredicate } from '../../tree/masked-tree.ts';
import type { NodeKind } from '../../tree/node-kind.ts';
import { statViewOf } from '../../tree/stat-view.ts';
import { exportFileOf } from '../jobs/export-file.ts';
import type { Job } from '../jobs/job.ts';
import type { ReadJobContext } from '../jobs/job-context.ts';
import type { SubtreeNode } from '../jobs/read-subtree.ts';
import { aclText, dataField } from '../transfer/node-line.ts';
import { exportedNodes, isSelection } from './exported-nodes.ts';

const MISSED_MAX = 10_000;

type ExportLine = TextExportHead | TextExportedNode | ExportTail;

/**
 * Writes a subtree as JSON lines. If the job is cancelled or fails, the partial file remains, without the final `end`
 * line.
 */
export async function exportTree(job: Job<'export'>, context: ReadJobContext): Promise<void> {
  const { path: root } = job.spec;
  job.names('nodes', 'bytes', 'missed');
  const missed: [string, string][] = [];
  const miss = (path: string, code: string): void => {
    job.add('missed');
    job.item('missed', path, { detail: code });
    if (missed.length < MISSED_MAX) missed.push([path, code]);
  };
  const chunks = await exportedNodes(job, context, (path) => miss(path, 'PROTECTED'));
  const file = await open(join(context.jobs.folder(job.id), exportFileOf(job.spec)), 'w', 0o600);
  let written = 0;
  const write = async (lines: readonly ExportLine[]): Promise<void> => {
    const text = lines.map((line) => `${JSON.stringify(line)}\n`).join('');
    await file.appendFile(text);
    written += Buffer.byteLength(text);
    job.file(written);
  };
  try {
    const { connection } = context;
    await write([
      { format: 'vivarium-znodes', version: 2, root, connection: connection(), atMs: context.wallMs() },
    ]);
    for await (const chunk of chunks) {
      const nodes: ExportLine[] = [];
      for (const read of chunk) {
        const node = withShownAcl(job, context, read);
        const isHidden = context.isMasked(job.author, node.path);
        const line = isHidden ? null : textLineOf(node, context);
        if (line !== null) nodes.push(line);
        else {
          miss(node.path, isHidden ? 'MASKED' : (node.fault ?? 'NOAUTH'));
          job.endsPartly();
        }
      }
      await write(nodes);
      job.add('nodes', nodes.length);
      job.add(
        'bytes',
        chunk.reduce((sum, { stat }) => sum + stat.dataLength, 0),
      );
      job.advance(chunk.length);
    }
    job.expect(job.counted('nodes'));
    const tail: ExportTail = { end: true, nodes: job.counted('nodes'), missed };
    if (isSelection(job.spec.body)) tail.isPartial = true;
    await write([tail]);
  } finally {
    await file.close();
  }
}

/** Masks the hashes that the author may not see, and lists each ACL without them, because an import refuses it. */
function withShownAcl(job: Job<'export'>, context: ReadJobContext, node: SubtreeNode): SubtreeNode {
  const { path, acl } = node;
  if (acl === undefined || !acl.some(({ scheme }) => scheme === 'digest')) return node;
  const shown = context.showsHashes(job.author, path) ? acl : maskDigests(acl);
  if (isMaskedAcl(shown)) {
    job.add('hashless');
    job.item('hashless', path, {});
    job.endsPartly();
  }
  return { ...node, acl: shown };
}

/** Whether an export file contains a masked value. It does if the mask was set after the export. */
export async function containsMasked(file: string, isMasked: MaskPredicate): Promise<boolean> {
  const input = createReadStream(file);
  try {
    for await (const line of createInterface({ input })) {
      // Each node's line begins with its path. The rest is not parsed, because the last line may be incomplete.
      const quoted = /^\{"path":("(?:[^"\\]|\\.)*")/.exec(line)?.[1];
      if (quoted !== undefined && isMasked(JSON.parse(quoted))) return true;
    }
    return false;
  } finally {
    input.destroy();
  }
}

function textLineOf(
  { path, data, acl, stat, made }: SubtreeNode,
  context: ReadJobContext,
): TextExportedNode | null {
  if (data === undefined || acl === undefined) return null;
  const { kind, ttlMs, isKnown } = made;
  const owner = ownerOf(stat, kind, context);
  return {
    path,
    ...dataField(data),
    acl: acl.map(aclText),
    ...(isKnown ? { kind } : {}),
    ...(ttlMs === null ? {} : { ttlMs }),
    ...owner,
    stat: { ...statViewOf(stat), ...owner },
  };
}

/** Returns an ephemeral node's owner as an alias, not the session id, because anybody may read the export later. */
function ownerOf(
  stat: Stat,
  kind: NodeKind['kind'],
  { aliasOf }: ReadJobContext,
): { ephemeralOwner?: string } {
  return kind === 'ephemeral' ? { ephemeralOwner: aliasOf(stat.ephemeralOwner) } : {};
}
