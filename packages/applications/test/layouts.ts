import { readFileSync } from 'node:fs';
import { RecordedTree } from './recorded-tree.ts';

export interface Layout {
  readonly tree: RecordedTree;
  /** The znodes that never had a child. */
  readonly neverParents: ReadonlySet<string>;
}

/** Reads the trees of `trees/layouts.tsv` by name, and prefixes every path with `above`. */
export function readLayouts(above = ''): Map<string, Layout> {
  const text = readFileSync(new URL('trees/layouts.tsv', import.meta.url), 'utf8');
  const layouts = new Map<string, Layout>();
  for (const block of text.trim().split('\n\n')) {
    const [name = '', ...lines] = block.split('\n');
    const tree = new RecordedTree({});
    const neverParents = new Set<string>();
    for (const line of lines) {
      const [path, flags = '', value = flags.includes('d') ? 'data' : ''] = line.split('\t');
      tree.add(`${above}${path}`, { text: value, ...(flags.includes('e') ? { session: '7' } : {}) });
      if (!flags.includes('c')) neverParents.add(`${above}${path}`);
    }
    layouts.set(name, { tree, neverParents });
  }
  return layouts;
}
