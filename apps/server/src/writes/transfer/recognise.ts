import type { Findings, FormatReader } from './found-node.ts';
import { jsonTrees } from './json-trees.ts';
import { isComment, isVivariumLine, vivariumLines } from './vivarium-lines.ts';
import { yamlTree } from './yaml-tree.ts';
import { isZkui, zkuiLines } from './zkui-lines.ts';

/** Number of bytes at the start of a file that are used to recognize its format. */
export const START_BYTES = 1_048_576;

const COMMENTS_MAX = 100;

/** Returns the reader for a file, chosen by its first lines. */
export function readerFor(start: string, into: Findings): FormatReader {
  const text = start.trimStart();
  const first = text.split('\n', COMMENTS_MAX).find((line) => line.trim() !== '' && !isComment(line));
  if (isVivariumLine(first ?? '')) {
    into.format = 'vivarium';
    return vivariumLines(into);
  }
  // The keys of JSON have quotes. A file that begins like `{a: 1}` is YAML.
  if (/^(\[|\{\s*(["}]|$))/.test(text)) return jsonTrees(into);
  if (isZkui(text)) {
    into.format = 'zkui';
    return zkuiLines(into);
  }
  into.format = 'yaml';
  return yamlTree(into);
}
