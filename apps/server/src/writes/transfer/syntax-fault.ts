import { badUpload, type FaultError } from '../../base/faults.ts';

/** Matches a name that begins or ends with a space character that YAML and Java read as a part of it. */
export const SPECIAL_SPACE_AT_EDGE = /^[\u00a0\u2000-\u200b\u202f\u3000]|[\u00a0\u2000-\u200b\u202f\u3000]$/;
export const FENCE = /^\s*(?:```|~~~)/;
/** A line that begins with a statement of Jinja, Go's templates, ERB or FreeMarker. */
export const TEMPLATE_STATEMENT =
  /^\s*(?:\{%|\{\{(?:-|\s*(?:if|range|with|end|include|define|template)\b)|<%|<#)/;

/** Creates the refusal of a file that cannot be parsed. */
export function syntaxFault(line: number, cause: string | null = null): FaultError {
  return badUpload('SYNTAX', cause === null ? { line } : { line, cause });
}
