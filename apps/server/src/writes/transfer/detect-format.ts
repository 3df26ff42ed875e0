import { FaultError } from '../../base/faults.ts';
import { jsonTrees } from './json-trees.ts';
import type { Findings, FormatReader, UploadChoice } from './parsed-node.ts';
import { pathLines } from './path-lines.ts';
import { propertiesFile } from './properties-file.ts';
import { FENCE, syntaxFault } from './syntax-fault.ts';
import { isPastedTable, tableFile } from './table-file.ts';
import { isComment, isVivariumLine, vivariumLines } from './vivarium-lines.ts';
import { yamlTree } from './yaml-tree.ts';
import { isOnlyZkui, isZkuiProperty, zkuiLines } from './zkui-lines.ts';

/** Number of bytes at the start of a file that are used to recognize its format. */
export const START_BYTES = 1_048_576;

const COMMENTS_MAX = 100;
/** The keys of JSON have quotes, if only typographic ones. A file that begins like `{a: 1}` is YAML. */
const JSON_START = /^(\[|\{\s*(["}“”„‘’]|\/[/*]|$))/;
const INI_SECTION = /^\s*\[{1,2}[\p{L}_][^[\]{},]*\]{1,2}\s*(?:[;#].*)?$/u;
const XML_START = /^\s*<(?:\?xml|!--|!DOCTYPE|[a-z][\w:.-]*(?:>|\s+[\w:.-]+=["']))/i;
/** A colon that would make the line an entry of a YAML map. */
const YAML_COLON = /:(?:\s|$)/;
/** A command of zkCli with its options and the start of its path, also after zkCli's prompt or its name. */
const COMMAND =
  /^\s*(?:\[zk: [^\]]*\]\s*|[^\s=:]*zkCli(?:\.\w+)?\s+(?:-server\s+\S+\s+)?)?(?:create|set|setAcl|delete|deleteall|rmr|get|ls)(?:\s+(?:-\w|\d+))*\s+["']?\//i;

const READERS = {
  vivarium: vivariumLines,
  json: jsonTrees,
  yaml: yamlTree,
  properties: propertiesFile,
  paths: pathLines,
  zkui: zkuiLines,
  tsv: tableFile,
} as const;

export interface DetectedFormat {
  readonly format: keyof typeof READERS;
  /** Another format that fits the file too. */
  readonly otherFormat?: NonNullable<UploadChoice['format']>;
  /** For YAML that was probably meant as JSON: its first line. */
  readonly jsonLine?: number;
}

export function readerFor(
  { format, jsonLine }: DetectedFormat,
  into: Findings,
  choice: UploadChoice,
): FormatReader {
  into.format = format;
  return jsonLine === undefined ? READERS[format](into, choice) : yamlMeantAsJson(into, jsonLine);
}

/** Reads YAML with a warning. If the text is not YAML either, the refusal names its mistake as JSON. */
function yamlMeantAsJson(into: Findings, line: number): FormatReader {
  const yaml = yamlTree(into);
  const pieces: Buffer[] = [];
  into.found('NOT_JSON', line);
  return {
    write(piece) {
      yaml.write(piece);
      pieces.push(piece);
    },
    end() {
      try {
        yaml.end();
      } catch (error) {
        if (error instanceof FaultError && error.fault.code === 'BAD_UPLOAD')
          jsonTrees(into).write(Buffer.concat(pieces));
        throw error;
      }
    },
  };
}

/**
 * Returns the format that the user chose, or else the one that the first lines of a file show.
 * @throws BAD_UPLOAD if the file is in a Markdown fence, is JSON after a comment, is a script for zkCli, or has
 *   a format that cannot be imported
 */
export function detectFormat(start: string, { format, name = '', pasted }: UploadChoice): DetectedFormat {
  if (format !== undefined) return { format };
  if (/\.tsv(?:\.gz)?$/i.test(name) || (pasted === 'true' && isPastedTable(start))) return { format: 'tsv' };
  const all = start.split('\n');
  const lines = all.filter((line) => line.trim() !== '');
  const entries = lines.filter((line) => !line.trimStart().startsWith('#'));
  const [first = ''] = entries;
  if (isVivariumLine(lines.slice(0, COMMENTS_MAX).find((line) => !isComment(line)) ?? ''))
    return { format: 'vivarium' };
  const isNamed = /\.properties(?:\.gz)?$/i.test(name);
  if (isIndentedExport(start)) throw syntaxFault(all.indexOf(first) + 1, 'INDENTED_EXPORT');
  const [section = '', next] = entries.filter((line) => !line.trimStart().startsWith(';'));
  // Java reads a section after a comment as a key, and the import warns about that.
  const isForJava = isNamed && section !== lines[0];
  if (INI_SECTION.test(section) && next !== undefined && !isForJava)
    throw syntaxFault(all.indexOf(section) + 1, 'INI');
  if (XML_START.test(first)) throw syntaxFault(all.indexOf(first) + 1, 'XML');
  if (JSON_START.test(start.trimStart()) && !COMMAND.test(first)) return { format: 'json' };
  if (FENCE.test(first)) throw syntaxFault(all.indexOf(first) + 1, 'FENCE');
  if (/^\s*\/[/*]/.test(first) && /^[[{]/m.test(start)) throw syntaxFault(all.indexOf(first) + 1, 'COMMENT');
  if (isOnlyZkui(lines[0] ?? '') || isOnlyZkui(first)) return { format: 'zkui' };
  const ofPaths = isNamed ? 'properties' : 'paths';
  if (isZkuiProperty(first)) return { format: 'zkui', otherFormat: ofPaths };
  if (isNamed) return { format: 'properties' };
  if (/\.ya?ml(?:\.gz)?$/i.test(name)) return { format: 'yaml' };
  // Lines that are indented further may be a script inside a value.
  const indent = first.search(/\S/);
  const command = all.findIndex(
    (line, index) => line.search(/\S/) <= indent && COMMAND.test(line) && !all[index - 1]?.endsWith('\\'),
  );
  if (command >= 0) throw syntaxFault(command + 1, 'COMMANDS');
  if (!areAssignments(entries)) {
    const isLikeJson = /^\s*\{/.test(first) || (/\.json(?:\.gz)?$/i.test(name) && first !== '');
    return { format: 'yaml', ...(isLikeJson && { jsonLine: all.indexOf(first) + 1 }) };
  }
  const assignments = entries.filter((line) => line.includes('='));
  if (!assignments.every((line) => line.trimStart().startsWith('/'))) return { format: 'properties' };
  // A title may precede the lines of zkui.
  return assignments.every(isZkuiProperty) ? { format: 'paths', otherFormat: 'zkui' } : { format: 'paths' };
}

/** Whether the header of an export has been spread over several lines, as `jq .` does. */
function isIndentedExport(start: string): boolean {
  return /^\{[^{}]*\}\s*\{/.exec(start.trimStart())?.[0].includes('"vivarium-znodes"') === true;
}

/**
 * Whether lines are `key=value` rather than YAML. Of those at the first line's level, at least half must have `=`
 * before any colon, and one of these must be impossible in a YAML map.
 */
function areAssignments(lines: readonly string[]): boolean {
  const [first = ''] = lines;
  if (/^\s*(?:\{|---)/.test(first)) return false;
  const indent = first.search(/\S/);
  const top = lines.filter((line) => line.search(/\S/) <= indent && !line.trimStart().startsWith('!'));
  const assignments = top.filter((line) => line.split(YAML_COLON, 1)[0]?.includes('='));
  return 2 * assignments.length >= top.length && assignments.some((line) => !YAML_COLON.test(line));
}
