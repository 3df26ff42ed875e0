import { parseObject, sequenceCounterOf } from '@vivarium/base';
import { OPEN_ACL } from '@vivarium/client';
import { badUpload } from '../../base/faults.ts';
import { matchesSchema } from '../../base/matches-schema.ts';
import { leftOutRecord } from './left-out.ts';
import { LineReader } from './line-reader.ts';
import { aclEntry, aclOf, bytesOf } from './node-line.ts';
import type { Findings, FormatReader, ParsedNode } from './parsed-node.ts';
import { originIn } from './upload-head.ts';

type Fields = Readonly<Record<string, unknown>>;

const VERSION = 2;
const HEAD = new Set(['format', 'version', 'root', 'connection', 'atMs']);
const KINDS = new Set(['persistent', 'ephemeral', 'container', 'ttl']);
/** Znode fields of export versions 1 and 2. Of `stat`, only the sequence counter can be restored. */
const KNOWN = new Set('path data text base64 acl kind kindKnown ttlMs ephemeralOwner stat'.split(' '));

/**
 * Whether the first line of a file indicates a Vivarium export. The line may be the export's header or, if the header
 * is missing, a znode.
 */
export function isVivariumLine(line: string): boolean {
  const fields = parse(line);
  if (fields?.format === 'vivarium-znodes') return true;
  const isOurs = typeof fields?.format === 'string' && fields.format.startsWith('vivarium-');
  if (isOurs && Object.keys(fields).every((name) => HEAD.has(name))) return true;
  return typeof fields?.path === 'string' && Array.isArray(fields.acl);
}

export function isComment(line: string): boolean {
  return /^\s*(#|\/\/)/.test(line);
}

/** Reads Vivarium exports of version 1 or 2, even if the first or last line is missing. */
export function vivariumLines(into: Findings): FormatReader {
  into.isWhole = false;
  return new LineReader((text, line) => {
    if (isComment(text)) return;
    const fields = parse(text);
    if (fields === null) into.found('SYNTAX', line);
    else vivariumFields(fields, line, into);
  });
}

/** Reads one line of an export. */
export function vivariumFields(fields: Fields, line: number, into: Findings): void {
  into.format = 'vivarium';
  if (fields.format !== undefined) {
    into.root ??= rootOf(fields, line);
    into.isWhole = false;
    into.origin ??= originIn(fields);
  } else if (fields.end === true) {
    into.isWhole = true;
    into.isPartial ||= fields.isPartial === true;
    if (fields.excludePatterns !== undefined) {
      // Without its first line, a file does not say what the patterns are relative to.
      const record = { path: into.root, excludePatterns: fields.excludePatterns };
      if (!matchesSchema(leftOutRecord, record)) throw badUpload('SYNTAX', { line });
      into.leftOut.push(record);
    }
    const missed = Array.isArray(fields.missed) ? fields.missed : [];
    for (const each of missed) into.found('NOT_EXPORTED', line, Array.isArray(each) ? String(each[0]) : null);
  } else {
    const node = nodeOf(fields, line, into);
    if (node !== null) into.node(node, line);
  }
}

function rootOf({ format, version, root }: Fields, line: number): string | null {
  const isKnown = format === 'vivarium-znodes' && Number(version) <= VERSION;
  if (!isKnown) throw badUpload('VERSION', { line });
  return typeof root === 'string' && root.startsWith('/') ? root : null;
}

function nodeOf(fields: Fields, line: number, into: Findings): ParsedNode | null {
  const { path, data, text = null, base64, acl } = fields;
  if (typeof path !== 'string') {
    into.found('FIELD', line, 'path');
    return null;
  }
  const refused = (code: 'FIELD' | 'BASE64' | 'ACL', about = path): null => {
    into.found(code, line, about, path);
    return null;
  };
  const kind = String(fields.kind ?? 'persistent')
    .trim()
    .toLowerCase();
  const ttlMs = fields.ttlMs === undefined || fields.ttlMs === null ? null : Number(fields.ttlMs);
  const encoded = base64 ?? data ?? null;
  if (!KINDS.has(kind)) return refused('FIELD', 'kind');
  if ((kind === 'ttl') !== (ttlMs !== null && ttlMs > 0)) return refused('FIELD', 'ttlMs');
  if (text !== null && typeof text !== 'string') return refused('FIELD', 'text');
  if (encoded !== null && typeof encoded !== 'string') return refused('FIELD', 'data');
  const decoded = encoded === null ? null : bytesOf(encoded);
  if (encoded !== null && decoded === null) return refused('BASE64');
  if (!Array.isArray(acl)) return refused('FIELD', 'acl');
  // Earlier exports from ClickHouse Keeper have an empty ACL for an open znode.
  const entries = acl.length === 0 ? [...OPEN_ACL] : acl.map(entryOf);
  if (entries.includes(null)) return refused('ACL');
  for (const name of Object.keys(fields)) if (!KNOWN.has(name)) into.found('UNKNOWN_FIELD', line, name);
  return {
    path,
    data: text === null ? decoded : Buffer.from(text),
    acl: entries.filter((entry) => entry !== null),
    kind: kind as ParsedNode['kind'],
    // Export version 1 has a `kindKnown` field. Version 2 omits `kind` instead if the node's kind is unknown.
    kindKnown: data === undefined ? fields.kind !== undefined : fields.kindKnown === true,
    ttlMs,
    counter: counterIn(fields.stat),
  };
}

function counterIn(stat: unknown): number | undefined {
  const { cversion, numChildren, isKeeper } = (stat ?? {}) as Fields;
  if (typeof cversion !== 'number' || typeof numChildren !== 'number') return undefined;
  return sequenceCounterOf({ cversion, numChildren, ...(isKeeper === true && { isKeeper }) });
}

function entryOf(entry: unknown) {
  if (typeof entry === 'string') return aclOf(entry);
  const { scheme, id, perms } = (entry ?? {}) as Fields;
  return aclEntry(scheme, id, perms);
}

/**
 * Parses an object; null for anything else. Ignores surplus commas, which remain when people delete a line or a field.
 */
function parse(text: string): Fields | null {
  const value = parseObject(text) ?? parseObject(withoutLastCommas(text));
  return Array.isArray(value) ? null : value;
}

/** Removes a comma before and after the closing brace. One pattern for both would backtrack over runs of spaces. */
function withoutLastCommas(text: string): string {
  const cut = (part: string): string => part.trimEnd().replace(/,$/, '');
  const object = cut(text);
  return object.endsWith('}') ? `${cut(object.slice(0, -1))}}` : object;
}
