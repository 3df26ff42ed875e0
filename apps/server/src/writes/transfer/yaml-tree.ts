import { YAML_BYTES_MAX } from '@vivarium/contract';
import { isAlias, isMap, isScalar, isSeq, LineCounter, parseAllDocuments } from 'yaml';
import { refuse } from '../../base/faults.ts';
import type { Findings, FormatReader } from './found-node.ts';
import { syntaxFault } from './json-tokens.ts';
import { plantTree, type Value } from './plain-tree.ts';

/**
 * Maximum number of values in a YAML file. Values are counted each time that an alias repeats them, because a few
 * aliases can expand to a huge tree.
 */
const VALUES_MAX = 200_000;

/** Reads nested YAML maps as a znode tree. Numbers, dates and words such as `yes` are imported exactly as written. */
export function yamlTree(into: Findings): FormatReader {
  const pieces: Buffer[] = [];
  let bytes = 0;
  return {
    write(piece) {
      bytes += piece.length;
      if (bytes > YAML_BYTES_MAX) throw refuse('TOO_LARGE');
      pieces.push(piece);
    },
    end() {
      const lines = new LineCounter();
      const documents = parseAllDocuments(Buffer.concat(pieces).toString('utf8'), { lineCounter: lines });
      for (const document of Array.isArray(documents) ? documents : []) {
        const [error] = document.errors;
        if (error !== undefined) throw syntaxFault(error.linePos?.[0].line ?? 1);
        let left = VALUES_MAX;
        const read = (node: unknown): Value => {
          left -= 1;
          if (left < 0) throw refuse('TOO_LARGE');
          if (isAlias(node)) return read(node.resolve(document));
          const at = (node as { range?: readonly number[] } | null)?.range?.[0] ?? 0;
          const { line } = lines.linePos(at);
          if (isMap(node)) {
            const entries = node.items.map((pair) => ({ key: textOf(pair.key), value: read(pair.value) }));
            return { kind: 'map', entries, line };
          }
          if (isSeq(node)) return { kind: 'list', items: node.items.map(read), line };
          if (!isScalar(node) || node.value === null) return { kind: 'null', line };
          return { kind: typeof node.value === 'string' ? 'text' : 'bare', text: textOf(node), line };
        };
        if (document.contents === null) continue;
        if (!isMap(document.contents)) throw syntaxFault(1);
        // If any top-level key does not start with `/`, treat the file's paths as relative. Setting `root` makes the
        // import create the nodes below the target path.
        if (document.contents.items.some(({ key }) => !textOf(key).startsWith('/'))) into.root = '/';
        plantTree('/', read(document.contents), into);
      }
    },
  };
}

function textOf(node: unknown): string {
  if (!isScalar(node)) return String(node);
  return typeof node.value === 'string' ? node.value : (node.source ?? String(node.value));
}
