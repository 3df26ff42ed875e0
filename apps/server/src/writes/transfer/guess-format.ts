/**
 * Reads text whose format is not known. Each reader is tried, and the text is imported if those that accept it give the
 * same znodes. For example, `PORT=80` is the same as properties and as `.env`. `PORT="80"` is not, so the user chooses.
 */
import { MalformedEscape, parseProperties } from '@vivarium/config';
import { FaultError } from '../../base/faults.ts';
import { refuseForeignText, refuseMarkup } from './foreign-text.ts';
import type { Findings, UploadChoice } from './parsed-node.ts';
import { type ChosenFormat, ReaderTrials } from './readers.ts';
import { syntaxFault } from './syntax-fault.ts';

const TABLES: readonly ChosenFormat[] = ['tsv', 'tsv-literal'];
/** Of readers that agree, the first one names the format. */
const LINE_FORMATS: readonly ChosenFormat[] = ['zkui', 'paths', 'properties', 'env', ...TABLES];
/** A line that was probably written for a shell, so that Java would misread it. */
const SHELL_LINE = /^\s*(?:export\s+[\w.-]+|[A-Z_][A-Z\d_]*)\+?=/;
const JSON_LIKE = /^\s*(?:[[{]|\/[/*])/;
const TABLE_ROW = /^\s*[^\s=:][^=:\t]*\t/;

/** Reads the text into `into`. Returns another format that fits it too, but gives other znodes. @throws BAD_UPLOAD */
export function readUnknownText(
  text: string,
  into: Findings,
  choice: UploadChoice,
): ChosenFormat | undefined {
  const trials = new ReaderTrials(text, into, choice);
  const lines = text.split('\n');
  const { hasEquals, otherLine } = inspectSeparators(text, lines);
  const candidates = (choice.name?.toLowerCase().endsWith('.csv') ? TABLES : LINE_FORMATS).filter((format) =>
    TABLES.includes(format) ? text.includes('\t') : format !== 'properties' || otherLine === null,
  );
  const accepted = candidates.flatMap((format) => trials.readingOf(format) ?? []);
  const certain = accepted.filter(({ isDoubtful }) => !isDoubtful);
  const [best, ...others] = certain.length > 0 ? certain : accepted;
  const envFault = trials.faultOf('env');
  const shellFault = SHELL_LINE.test(lines[lineOf(envFault) - 1] ?? '') ? envFault : undefined;
  if (best !== undefined) {
    const other = [...others, trials.readingOf('yaml')].find((each) => each && each.digest !== best.digest);
    const isOnlyProperties = best.format === 'properties' && other === undefined;
    if (isOnlyProperties) refuseMarkup(lines);
    if (isOnlyProperties && shellFault !== undefined) throw shellFault;
    trials.read(best.format);
    return other?.format;
  }
  // The rest is YAML, or else is rejected with the fault of the format that it resembles.
  const first = lines.findIndex((line) => line.trim() !== '' && !line.trimStart().startsWith('#'));
  const isLikeJson = JSON_LIKE.test(lines[first] ?? '');
  try {
    if (shellFault !== undefined) throw shellFault;
    if (hasEquals && otherLine !== null) throw syntaxFault(otherLine, 'NO_EQUALS');
    if (hasEquals) throw trials.faultOf('properties') ?? syntaxFault(first + 1, 'CSV');
    trials.read('yaml');
  } catch (error) {
    if (!(error instanceof FaultError) || lineOf(error) === 0) throw error;
    refuseForeignText(lines);
    if (isLikeJson) throw trials.faultOf('json') ?? error;
    throw TABLE_ROW.test(lines[first] ?? '') ? (trials.faultOf('tsv') ?? error) : error;
  }
  if (isLikeJson) into.found('NOT_JSON', first + 1);
  return undefined;
}

/** Returns the line that a reader could not parse; 0 for any other error. */
function lineOf(error: FaultError | undefined): number {
  const { kind = '', line = 0 } = error?.fault.details ?? {};
  return ['SYNTAX', 'QUOTES', 'LIST'].includes(kind) ? line : 0;
}

/** Finds whether a line that cannot be part of a YAML value is `key=value`, and the first entry that is not. */
function inspectSeparators(
  text: string,
  lines: readonly string[],
): { hasEquals: boolean; otherLine: number | null } {
  try {
    const entries = parseProperties(text).filter(({ line }) => lines[line - 1]?.trim() !== '');
    const otherLine = entries.find(({ separator }) => separator !== '=')?.line ?? null;
    const isOwnLine = (line: number): boolean => otherLine === null || /^\S/.test(lines[line - 1] ?? '');
    return {
      hasEquals: entries.some(({ separator, line }) => separator === '=' && isOwnLine(line)),
      otherLine,
    };
  } catch (error) {
    if (!(error instanceof MalformedEscape)) throw error;
    // The properties reader reports the escape.
    return { hasEquals: /^[^\s:]+\s*=/.test(lines[error.line - 1] ?? ''), otherLine: null };
  }
}
