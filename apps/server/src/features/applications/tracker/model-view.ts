import type { Located, Model, PartReader } from '@vivarium/applications';
import type { PartSource } from '../../../tree/index/parts.ts';
import type { TreeIndex } from '../../../tree/index/tree-index.ts';
import type { View } from '../../../tree/index/view.ts';
import { sampleOf } from '../../../tree/tree-sample.ts';
import type { Coverage } from './state.ts';

export interface ReadModel {
  readonly model: Model;
  readonly coverage: Coverage;
}

const sources = new WeakMap<PartReader<unknown>, PartSource<unknown>>();

/** Creates the view of the index that computes an application's model. */
export function modelView(index: TreeIndex, { application, root }: Located): View<ReadModel> {
  return index.view(async (tree) => {
    const coverage = { parts: 0, unreadParts: 0 };
    const model = await application.read(root, {
      ...sampleOf(tree),
      async parts(reader, paths) {
        const results = await tree.parts(sourceOf(reader), paths);
        coverage.parts += results.length;
        coverage.unreadParts += results.filter((result) => result === null).length;
        return results;
      },
    });
    return { model, coverage };
  });
}

function sourceOf<T>(reader: PartReader<T>): PartSource<T> {
  if (!sources.has(reader))
    sources.set(reader, { agedBy: reader.agedBy, read: (path, tree) => reader.read(path, sampleOf(tree)) });
  return sources.get(reader) as PartSource<T>;
}
