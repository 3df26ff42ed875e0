import { lexYaml } from '@vivarium/values';
import { badUpload } from '../../base/faults.ts';
import type { Findings, UploadChoice } from './parsed-node.ts';
import { syntaxFault, TEMPLATE_STATEMENT } from './syntax-fault.ts';

/** An expression of Jinja, Go's templates, Mustache or ERB. */
const PLACEHOLDER = /\{\{-?\s*[$.\p{L}_][^{}]*\}\}|<%=[^%]{1,200}%>/u;
/** Beside a word, it is probably filled by the application, as in the text of an alert. */
const IN_SENTENCE =
  /(?:\p{L}[,.!]? |\p{Script=Han}[，：]?)(?:[([（'“‘「]|\\")?\{\{[^{}]*\}\}|\{\{[^{}]*\}\}(?:[)\]）'”’」%]|\\")?(?:[,.!]? \p{L}|，?\p{Script=Han})/u;
const TEMPLATE_NAME = /\.(?:j2|jinja2?|erb|tpl|tmpl|gotmpl|ctmpl|template|mustache|hbs)(?:\.gz)?$/i;
/** Formats that people write, and the choice that reads each as written. An export holds real values. */
const WRITTEN_FORMATS: Readonly<Record<string, UploadChoice['format']>> = {
  properties: 'properties',
  paths: 'paths',
  yaml: 'yaml',
  json: 'json',
  env: 'env',
  tsv: 'tsv',
};

/**
 * Refuses text that looks like an unfilled template, and points out placeholders that are imported.
 *
 * @param isChosen whether the user has chosen the format, or will be asked for it
 * @throws BAD_UPLOAD
 */
export function checkPlaceholders(text: string, into: Findings, name: string, isChosen: boolean): void {
  const format = WRITTEN_FORMATS[into.format];
  if (format === undefined) return;
  const comment = format === 'yaml' || format === 'env' ? /(?:^|\s)#[^"']*$|^\s*#.*/ : /^\s*[#!].*/;
  const lines = text.split('\n').map((line) => line.replace(comment, ''));
  const isNamed = TEMPLATE_NAME.test(name);
  // In other files, `${name}` is for the application, as in Spring.
  const first = lines.findIndex((line) => PLACEHOLDER.test(line) || (isNamed && line.includes('${')));
  if (first < 0) return;
  const unfilled = isNamed
    ? first
    : lines.findIndex((line) => PLACEHOLDER.test(line) && !IN_SENTENCE.test(line));
  if (unfilled >= 0 && !isChosen)
    throw badUpload('UNFILLED', { line: unfilled + 1, values: [String(format)] });
  into.found('PLACEHOLDER', first + 1);
}

/** Refuses YAML with `{{` outside any string, where it would begin a map. @throws BAD_UPLOAD */
export function refuseBarePlaceholder(text: string): void {
  if (!text.includes('{{')) return;
  let [line, previous] = [1, ''];
  for (const token of lexYaml(text)) {
    if (token === '{' && previous === '{') {
      const isStatement = TEMPLATE_STATEMENT.test(text.split('\n')[line - 1] ?? '');
      throw syntaxFault(line, isStatement ? 'TEMPLATE' : 'BARE_PLACEHOLDER');
    }
    line += token.split('\n').length - 1;
    previous = token;
  }
}
