import { open, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import {
  type AclView,
  type ExportTail,
  hasDigest,
  isMaskedAcl,
  type TextExportedNode,
  type TextExportHead,
} from '@vivarium/contract';
import { packedPathsOf, packIfLarge, streamStored } from '../../storage/files/packed-lines.ts';
import type { MaskPredicate } from '../../tree/masked-tree.ts';
import { statViewOf } from '../../tree/stat-view.ts';
import { exportFileOf } from '../../writes/jobs/export-file.ts';
import type { Job } from '../../writes/jobs/job.ts';
import type { ReadJobContext } from '../../writes/jobs/job-context.ts';
import type { SubtreeNode } from '../../writes/jobs/read-subtree.ts';
import { aclText } from '../../writes/transfer/node-line.ts';
import { ExportWriter } from './export-writer.ts';
import { excludePatternsOf, exportedNodes, isSelection } from './exported-nodes.ts';

const MISSED_MAX = 10_000;

/**
 * Writes a subtree as JSON lines. If the job is cancelled or fails, the partial file remains, without the final `end`
 * line.
 */
export async function exportTree(job: Job<'export'>, context: ReadJobContext): Promise<void> {
  const { path: root } = job.spec;
  const { hides, shownAcl } = context.visibilityOf(job.author);
  job.names('nodes', 'bytes', 'missed');
  const missed: [string, string][] = [];
  const miss = (path: string, code: string): void => {
    job.add('missed');
    job.item('missed', path, { detail: code });
    if (missed.length < MISSED_MAX) missed.push([path, code]);
  };
  const chunks = await exportedNodes(job, context, (path) => miss(path, 'PROTECTED'));
  const filePath = join(context.jobs.folder(job.id), exportFileOf(job.spec));
  for (const earlier of packedPathsOf(filePath)) await rm(earlier, { force: true });
  const file = await open(filePath, 'w', 0o600);
  const writer = new ExportWriter(file);
  const flush = async (): Promise<void> => {
    await writer.flush();
    job.file(writer.written);
  };
  try {
    const [connection, atMs] = [context.connection(), context.wallMs()];
    writer.line({ format: 'vivarium-znodes', version: 2, root, connection, atMs } satisfies TextExportHead);
    await flush();
    for await (const chunk of chunks) {
      for (const node of chunk) {
        const { path, value } = node;
        const { entries } = node.acl;
        const acl = entries !== null && hasDigest(entries) ? shownAcl(path, entries) : entries;
        // An import may refuse such an ACL.
        if (acl !== null && isMaskedAcl(acl)) {
          job.add('hashless');
          job.item('hashless', path, {});
          job.endsPartly();
        }
        if (value.is !== 'known' || acl === null) {
          miss(path, value.is === 'masked' || hides(path) ? 'MASKED' : (node.fault ?? 'NOAUTH'));
          job.endsPartly();
        } else {
          writer.node(path, value.data, fieldsOf(node, acl, context));
          job.add('nodes');
          if (node.stat.dataLength > 0 && context.isSecret?.(path)) job.add('secrets');
        }
        job.add('bytes', node.stat.dataLength);
        if (writer.isFull) await flush();
      }
      job.advance(chunk.length);
    }
    job.expect(job.view.done);
    const tail: ExportTail = { end: true, nodes: job.counted('nodes'), missed };
    if (isSelection(job.spec.body)) tail.isPartial = true;
    const patterns = excludePatternsOf(job.spec.body);
    if (patterns.length > 0) tail.excludePatterns = patterns;
    writer.line(tail);
  } finally {
    await flush().finally(() => file.close());
  }
  await packIfLarge(filePath, job.counted('nodes'));
}

/** Whether an export file contains a masked value. It does if the mask was set after the export. */
export function containsMasked(file: string, isMasked: MaskPredicate): Promise<boolean> {
  return hasLine(file, (line) => {
    // Each node's line begins with its path. The rest is not parsed, because the last line may be incomplete.
    const quoted = /^\{"path":("(?:[^"\\]|\\.)*")/.exec(line)?.[1];
    return quoted !== undefined && isMasked(JSON.parse(quoted));
  });
}

/** Whether an ACL in an export file has one of these digest ids. */
export async function containsDigest(file: string, ids: readonly string[]): Promise<boolean> {
  // In a value, the opening quote would be escaped.
  const starts = ids.flatMap((id) =>
    ['[', ','].map((before) => before + JSON.stringify(`digest:${id}:`).slice(0, -1)),
  );
  return ids.length > 0 && hasLine(file, (line) => starts.some((start) => line.includes(start)));
}

async function hasLine(file: string, test: (line: string) => boolean): Promise<boolean> {
  const input = streamStored(file);
  try {
    for await (const line of createInterface({ input })) if (test(line)) return true;
    return false;
  } finally {
    input.destroy();
  }
}

/** Returns the fields of a line that follow its path and value. JSON leaves out those that are undefined. */
function fieldsOf(
  { stat, made: { kind, ttlMs, isKnown } }: SubtreeNode,
  acl: readonly AclView[],
  { aliasOf }: ReadJobContext,
): { readonly [Name in keyof TextExportedNode]?: TextExportedNode[Name] | undefined } {
  // The owner is an alias, not the session id, because anybody may read the export later.
  const ephemeralOwner = kind === 'ephemeral' ? aliasOf(stat.ephemeralOwner) : undefined;
  return {
    acl: acl.map(aclText),
    kind: isKnown ? kind : undefined,
    ttlMs: ttlMs ?? undefined,
    ephemeralOwner,
    stat: ephemeralOwner === undefined ? statViewOf(stat) : { ...statViewOf(stat), ephemeralOwner },
  };
}
