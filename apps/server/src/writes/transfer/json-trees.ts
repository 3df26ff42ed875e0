import { TokenType } from '@streamparser/json';
import { type AclView, PATH_DEPTH_MAX } from '@vivarium/contract';
import { Perms } from '@vivarium/jute';
import { badUpload, tooLarge } from '../../base/faults.ts';
import { isSession } from '../../tree/node-kind.ts';
import { entries, type Grammar, JsonReader, parseItems, parseValue, type Token } from './json-tokens.ts';
import { aclEntry, bytesOf } from './node-line.ts';
import { type Findings, type FormatReader, plainNode } from './parsed-node.ts';
import { addValueTree, childPath, plainValue, type Value } from './plain-tree.ts';
import { syntaxFault } from './syntax-fault.ts';
import { isVivariumLine, vivariumFields } from './vivarium-lines.ts';

type Fields = ReadonlyMap<string, Value>;

/**
 * Reads the JSON exports of other tools:
 * - ZooNavigator writes a list of nodes, each `{"h": node, "t": children}`.
 * - zk-shell (`cp` and `mirror` to `json://`) and zoocreeper write one object whose keys are paths.
 * - Any other object is read as nested znodes; see `addValueTree`.
 */
export function jsonTrees(into: Findings): FormatReader {
  return new JsonReader(document(into));
}

function* document(into: Findings): Grammar {
  const first = yield;
  if (first.kind === TokenType.LEFT_BRACKET) {
    into.format = 'zoonavigator';
    yield* parseItems((item) => listItem(item, into));
  } else if (first.kind === TokenType.LEFT_BRACE) {
    into.format = 'json';
    yield* entries(function* (key, start) {
      if (key.startsWith('/')) pathEntry(childPath('/', key), yield* parseValue(start), into);
      else {
        // A key without a leading slash is imported below the target path, so the root path of the file is `/`.
        into.root = '/';
        yield* branch(childPath('/', key), start, into);
      }
    });
  } else throw syntaxFault(first.line);
}

/** Reads nested JSON objects as a znode tree, holding only one leaf value in memory at a time. */
function* branch(path: string, start: Token, into: Findings, depth = 1): Grammar {
  if (depth > PATH_DEPTH_MAX + 1) throw tooLarge('PATH_DEPTH');
  if (start.kind !== TokenType.LEFT_BRACE) addValueTree(path, yield* parseValue(start), into);
  else {
    into.folder(path, start.line);
    yield* entries((key, child) => branch(childPath(path, key), child, into, depth + 1));
  }
}

/**
 * Reads one item of a JSON array. The item is either a node exported by ZooNavigator, or a line of Vivarium's own
 * export that another tool has wrapped in the array.
 */
function* listItem(start: Token, into: Findings): Grammar {
  if (start.kind !== TokenType.LEFT_BRACE) throw badUpload('LIST', { line: start.line });
  const fields: [string, unknown][] = [];
  yield* entries(function* (key, first) {
    if (key === 't' && first.kind === TokenType.LEFT_BRACKET)
      yield* parseItems((item) => listItem(item, into));
    else if (key !== 'h') fields.push([key, plainValue(yield* parseValue(first))]);
    else {
      const parsed = yield* parseValue(first);
      const node = fieldsOf(parsed);
      const acl = listOf(node.get('acl')).map((entry) => {
        const given = fieldsOf(entry);
        const names = listOf(given.get('permissions')).map((each) => textOf(each) ?? '');
        return aclEntry(textOf(given.get('scheme')), textOf(given.get('id')), permissionsOf(names));
      });
      encodedNode(textOf(node.get('path')), node.get('data'), acl, parsed.line, into);
    }
  });
  if (fields.length === 0) return;
  const record = Object.fromEntries(fields);
  if (into.format !== 'vivarium' && !isVivariumLine(JSON.stringify(record)))
    throw badUpload('LIST', { line: start.line });
  vivariumFields(record, start.line, into);
}

function pathEntry(path: string, parsed: Value, into: Findings): void {
  const fields = fieldsOf(parsed);
  const acls = fields.get('acls');
  const isShell = fields.has('content');
  const data = fields.get(isShell ? 'content' : 'data');
  if (acls?.kind !== 'list' || data === undefined) {
    addValueTree(path, parsed, into);
    return;
  }
  into.format = isShell ? 'zk-shell' : 'zoocreeper';
  const acl = acls.items.map((entry) => {
    const given = fieldsOf(entry);
    const id = isShell ? fieldsOf(given.get('id')) : given;
    const perms = Number(textOf(given.get('perms')) ?? Number.NaN);
    return aclEntry(textOf(id.get('scheme')), textOf(id.get('id')), perms);
  });
  const owner = textOf(fields.get('ephemeralOwner')) ?? '0';
  const isEphemeral = !/^-?\d{1,20}$/.test(owner) || isSession(BigInt(owner));
  encodedNode(path, data, acl, parsed.line, into, isEphemeral);
}

/**
 * Adds a node with base64 data; the JSON exports of other tools all use that encoding. An empty ACL counts as missing.
 */
function encodedNode(
  path: string | null,
  data: Value | undefined,
  acl: readonly (AclView | null)[],
  line: number,
  into: Findings,
  isEphemeral = false,
): void {
  const text = textOf(data);
  const bytes = text === null ? null : bytesOf(text);
  const entriesOfAcl = acl.filter((entry) => entry !== null);
  if (path === null) into.found('FIELD', line, 'path');
  else if (text !== null && bytes === null) into.found('BASE64', line, path);
  else if (entriesOfAcl.length < acl.length) into.found('ACL', line, path);
  else {
    const kind = isEphemeral ? 'ephemeral' : 'persistent';
    into.node({ ...plainNode(path, bytes), acl: acl.length === 0 ? null : entriesOfAcl, kind }, line);
  }
}

function permissionsOf(names: readonly string[]): number {
  const permissionBits: Readonly<Record<string, number>> = Perms;
  if (names.some((name) => !Object.hasOwn(permissionBits, name))) return Number.NaN;
  return names.reduce((sum, name) => sum | (permissionBits[name] as number), 0);
}

function fieldsOf(parsed: Value | undefined): Fields {
  return new Map(parsed?.kind === 'map' ? parsed.entries.map(({ key, value: field }) => [key, field]) : []);
}

function listOf(parsed: Value | undefined): readonly Value[] {
  return parsed?.kind === 'list' ? parsed.items : [];
}

function textOf(parsed: Value | undefined): string | null {
  return parsed?.kind === 'text' || parsed?.kind === 'bare' ? parsed.text : null;
}
