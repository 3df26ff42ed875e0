import { FaultError } from '../../base/faults.ts';
import { areCsvRows, COMMAND, refuseLayout, refuseScript, refuseTemplate } from './foreign-text.ts';
import { jsonTrees } from './json-trees.ts';
import type { Findings, FormatReader, UploadChoice } from './parsed-node.ts';
import { pathLines } from './path-lines.ts';
import { propertiesFile } from './properties-file.ts';
import {
  PROPERTIES_NAME,
  refuseBackslashes,
  refuseOpenQuote,
  refuseStatements,
  withoutBareExports,
} from './shell-variables.ts';
import { FENCE, syntaxFault } from './syntax-fault.ts';
import { isPastedTable, tableFile, twoColumnsOf } from './table-file.ts';
import { isComment, isVivariumLine, vivariumLines } from './vivarium-lines.ts';
import { isYamlMap, yamlTree } from './yaml-tree.ts';
import { isOnlyZkui, isZkuiProperty, zkuiLines } from './zkui-lines.ts';

/** Number of bytes at the start of a file that are used to recognize its format. */
export const START_BYTES = 1_048_576;

const COMMENTS_MAX = 100;
/** The keys of JSON have quotes, if only typographic ones. A file that begins like `{a: 1}` is YAML. */
const JSON_START = /^(\[|\{\s*(["}“”„‘’]|\/[/*]|$))/;
/** The last string of a file's start may be cut short. */
const JSON_STRING = /"[^"\\]*(?:\\.[^"\\]*)*"?/g;
const INI_SECTION = /^\s*\[{1,2}[\p{L}_][^[\]{},]*\]{1,2}\s*(?:[;#].*)?$/u;
const XML_START = /^\s*<(?:\?xml|!--|!DOCTYPE|[a-z][\w:.-]*(?:>|\s+[\w:.-]+=["']))/i;
/** A colon that would make the line an entry of a YAML map. */
const YAML_COLON = /:(?:\s|$)/;
/** The start of `name=value`, with a name that nobody would write in front of `=` in a YAML key. */
const PLAIN_ASSIGNMENT = /^\s*(?:export\s+)?[\p{L}\p{N}_./$[\]-]+\s*=/u;
/** An item of a YAML list, or an entry whose key is in quotes. */
const ONLY_YAML = /^\s*(?:- |(?:"[^"]*"|'[^']*')\s*:(?:\s|$))/;

const READERS = {
  vivarium: vivariumLines,
  json: jsonTrees,
  yaml: yamlTree,
  properties: propertiesFile,
  paths: pathLines,
  zkui: zkuiLines,
  tsv: tableFile,
  'tsv-literal': tableFile,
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
  into.format = format === 'tsv-literal' ? 'tsv' : format;
  if (jsonLine !== undefined) return yamlMeantAsJson(into, jsonLine, choice);
  return READERS[format](into, format === 'tsv-literal' ? { ...choice, format } : choice);
}

/** Reads YAML with a warning. If the text is not YAML either, the refusal names its mistake as JSON. */
function yamlMeantAsJson(into: Findings, line: number, choice: UploadChoice): FormatReader {
  const yaml = yamlTree(into, choice);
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
 * @throws BAD_UPLOAD if the file is in a Markdown fence, is JSON after a comment, is a script or a template, or
 *   has a format that cannot be imported
 */
export function detectFormat(text: string, { format, name = '', pasted }: UploadChoice): DetectedFormat {
  if (format !== undefined) return { format };
  if (/\.tsv(?:\.gz)?$/i.test(name)) return { format: 'tsv' };
  // The last line of a large file's start may be cut short.
  const rows = Buffer.byteLength(text) < START_BYTES ? text : text.slice(0, text.lastIndexOf('\n') + 1);
  const isPasted = pasted === 'true';
  if (!isPasted && /\.(?:properties|ya?ml|json)(?:\.gz)?$/i.test(name)) return detectSyntax(text, name);
  const [quoted, literal] = [twoColumnsOf(rows, 'clipboard'), twoColumnsOf(rows, 'literal')];
  const table = quoted === null && literal !== null ? 'tsv-literal' : 'tsv';
  if (isPasted && isPastedTable(text)) {
    const hasTwoReadings = quoted !== null && literal !== null && quoted !== literal;
    return hasTwoReadings ? { format: 'tsv', otherFormat: 'tsv-literal' } : { format: table };
  }
  if ((quoted ?? literal) === null || /^\s*[[{]\s*["[{]/.test(text)) return detectSyntax(text, name);
  const syntax = syntaxOfTable(text, name);
  return syntax === null
    ? { format: table, otherFormat: 'properties' }
    : { format: syntax, otherFormat: table };
}

/** Returns the format in which text with two columns is also valid; null if there is none. */
function syntaxOfTable(text: string, name: string): DetectedFormat['format'] | null {
  try {
    const { format } = detectSyntax(text, name);
    return format === 'json' || (format === 'yaml' && !isYamlMap(text)) ? null : format;
  } catch (error) {
    if (error instanceof FaultError) return null;
    throw error;
  }
}

function detectSyntax(start: string, name: string): DetectedFormat {
  const all = withoutBareExports(start.split('\n'), name);
  const lines = all.filter((line) => line.trim() !== '');
  const entries = lines.filter((line) => !line.trimStart().startsWith('#'));
  const [first = ''] = entries;
  if (isVivariumLine(lines.slice(0, COMMENTS_MAX).find((line) => !isComment(line)) ?? ''))
    return { format: 'vivarium' };
  const isNamed = PROPERTIES_NAME.test(name);
  refuseTemplate(all);
  if (isIndentedExport(start)) throw syntaxFault(all.indexOf(first) + 1, 'INDENTED_EXPORT');
  const [section = '', next] = entries.filter((line) => !line.trimStart().startsWith(';'));
  // Java reads a section after a comment as a key, and the import warns about that.
  const isForJava = isNamed && section !== lines[0];
  if (INI_SECTION.test(section) && next !== undefined && !isForJava)
    throw syntaxFault(all.indexOf(section) + 1, 'INI');
  if (XML_START.test(first)) throw syntaxFault(all.indexOf(first) + 1, 'XML');
  if (JSON_START.test(start.trimStart()) && !COMMAND.test(first)) {
    const bare = all.findIndex((line) => /[:,[]\s*(?:\{\{|<%=)/.test(line.replace(JSON_STRING, '')));
    if (bare >= 0) throw syntaxFault(bare + 1, 'BARE_PLACEHOLDER');
    return { format: 'json' };
  }
  if (FENCE.test(first)) throw syntaxFault(all.indexOf(first) + 1, 'FENCE');
  if (/^\s*\/[/*]/.test(first) && /^[[{]/m.test(start)) throw syntaxFault(all.indexOf(first) + 1, 'COMMENT');
  if (isOnlyZkui(lines[0] ?? '') || isOnlyZkui(first)) return { format: 'zkui' };
  const ofPaths = isNamed ? 'properties' : 'paths';
  if (isZkuiProperty(first)) return { format: 'zkui', otherFormat: ofPaths };
  if (isNamed) return { format: 'properties' };
  if (/\.ya?ml(?:\.gz)?$/i.test(name)) return { format: 'yaml' };
  refuseOpenQuote(all, name);
  refuseScript(all, name);
  refuseStatements(all);
  refuseBackslashes(all, name);
  refuseLayout(all);
  const isCsv = /\.csv(?:\.gz)?$/i.test(name) || entries.some((line) => !/^[^\s:?]+\s*=/.test(line));
  if (isCsv && areCsvRows(entries) && !/^\s*[{-]/.test(first) && !isYamlMap(start))
    throw syntaxFault(all.indexOf(first) + 1, 'CSV');
  const reading = readingOf(entries, start);
  if (reading === 'both') return { format: 'yaml', otherFormat: 'properties' };
  if (reading === 'yaml') {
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

/** Tells `key=value` lines from YAML, by the lines at the first line's level that have `=` before any colon. */
function readingOf(lines: readonly string[], text: string): 'assignments' | 'yaml' | 'both' {
  const [first = ''] = lines;
  if (/^\s*(?:\{|---)/.test(first)) return 'yaml';
  const indent = first.search(/\S/);
  const entries = lines.filter((line, at) => !/^\s*!/.test(line) && !lines[at - 1]?.endsWith('\\'));
  const top = entries.filter((line) => line.search(/\S/) <= indent);
  const assignments = top.filter(
    (line) => !ONLY_YAML.test(line) && line.split(YAML_COLON, 1)[0]?.includes('='),
  );
  if (assignments.length === 0) return 'yaml';
  if (entries.every((line) => PLAIN_ASSIGNMENT.test(line))) return 'assignments';
  if (assignments.every((line) => YAML_COLON.test(line)) && isYamlMap(text)) return 'both';
  return 2 * assignments.length >= top.length ? 'assignments' : 'yaml';
}
