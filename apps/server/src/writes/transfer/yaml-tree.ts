import { yamlMistakeOf } from '@vivarium/config';
import { YAML_BYTES_MAX, YAML_VALUES_MAX } from '@vivarium/contract';
import { parseYamlDocuments } from '@vivarium/values';
import { Lexer, LineCounter, type YAMLError } from 'yaml';
import { badUpload, type FaultError, tooLarge } from '../../base/faults.ts';
import type { Findings, FormatReader, UploadChoice } from './parsed-node.ts';
import { refuseBarePlaceholder } from './placeholders.ts';
import { addValueTree, type Value } from './plain-tree.ts';
import { syntaxFault, TEMPLATE_STATEMENT } from './syntax-fault.ts';
import { effectiveTrees } from './yaml-documents.ts';
import { MISTYPED_ENTRY, YamlValues } from './yaml-values.ts';

/**
 * The parser leaves every scalar as text. Its check for duplicate keys takes quadratic time, and duplicates are found
 * later by their paths.
 */
const AS_WRITTEN = {
  schema: 'failsafe',
  resolveKnownTags: false,
  merge: false,
  uniqueKeys: false,
} as const;
/** Errors that the parser reports for a value that begins with a character such as `@`, `!` or `*`. */
const UNQUOTED: readonly string[] = ['BAD_SCALAR_START', 'TAG_RESOLVE_FAILED', 'BAD_ALIAS'];
const WRONG_COLONS: Readonly<Record<string, string>> = { ':': 'COLON', '：': 'WIDE_COLON' };
/** A file has at least as many values as it has of any one of these signs. */
const SIGNS: readonly string[] = [':', '-', '?', ',', '[', '{', '---'];

/** Reads nested YAML maps as a znode tree. Numbers, dates and words such as `yes` are imported exactly as written. */
export function yamlTree(into: Findings, { profile }: UploadChoice): FormatReader {
  const pieces: Buffer[] = [];
  let bytes = 0;
  return {
    write(piece) {
      bytes += piece.length;
      if (bytes > YAML_BYTES_MAX) throw tooLarge('YAML_BYTES');
      pieces.push(piece);
    },
    end: () => readYaml(Buffer.concat(pieces).toString('utf8'), into, profile),
  };
}

function readYaml(text: string, into: Findings, profile: string | undefined): void {
  if (hasTooManySigns(text)) throw tooLarge('YAML_VALUES');
  refuseBarePlaceholder(text);
  const lineCounter = new LineCounter();
  const lineAt = (offset: number): number => lineCounter.linePos(offset).line;
  const values = new YamlValues(text, lineAt, (line, key) => into.found('MERGED_KEYS', line, key));
  const trees: Value[] = [];
  for (const { errors, contents } of parseYamlDocuments(text, { ...AS_WRITTEN, lineCounter })) {
    const [error] = errors;
    if (error !== undefined) throw faultOf(error, text, lineAt);
    const tree = values.document(contents);
    if (tree.kind === 'null') continue;
    if (tree.kind === 'list') throw badUpload('LIST', { line: tree.line });
    if (tree.kind !== 'map') {
      const [start = 0, end = 0] = contents?.range ?? [];
      const { cause, offset } = yamlMistakeOf({ code: 'IMPOSSIBLE', message: '', pos: [start, end] }, text);
      const sign = MISTYPED_ENTRY.exec(text.slice(start, end))?.[2] ?? '';
      const mistake = cause ?? WRONG_COLONS[sign];
      if (mistake !== undefined) throw syntaxFault(lineAt(offset), mistake);
      const keyless = text
        .slice(start)
        .split('\n')
        .findIndex((line) => /^\s*[^\s#=][^=]*$/.test(line));
      throw syntaxFault(keyless < 0 ? lineAt(offset) : lineAt(start) + keyless, 'NO_KEY');
    }
    // If any top-level key does not start with `/`, treat the file's paths as relative. Setting `root` makes the
    // import create the nodes below the target path.
    if (tree.entries.some(({ key }) => !key.startsWith('/'))) into.root = '/';
    trees.push(tree);
  }
  for (const tree of effectiveTrees(trees, profile, into)) addValueTree('/', tree, into);
}

/** Detects most files with too many values without parsing them, which takes about a kilobyte for each value. */
function hasTooManySigns(text: string): boolean {
  if (text.length <= YAML_VALUES_MAX) return false;
  const counts = new Map(SIGNS.map((sign) => [sign, 0]));
  for (const token of new Lexer().lex(text)) {
    const count = counts.get(token);
    if (count === YAML_VALUES_MAX) return true;
    if (count !== undefined) counts.set(token, count + 1);
  }
  return false;
}

function faultOf(error: YAMLError, text: string, lineAt: (offset: number) => number): FaultError {
  if (error.code === 'RESOURCE_EXHAUSTION') return tooLarge('PATH_DEPTH');
  const statement = text.split('\n').findIndex((line) => TEMPLATE_STATEMENT.test(line));
  if (statement >= 0 && statement < lineAt(error.pos[0]) + 1) return syntaxFault(statement + 1, 'TEMPLATE');
  const { cause, offset } = yamlMistakeOf(error, text);
  if (cause !== 'FENCE' && UNQUOTED.includes(error.code))
    return badUpload('QUOTES', { line: lineAt(error.pos[0]) });
  return syntaxFault(lineAt(offset), cause);
}
