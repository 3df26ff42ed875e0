import {
  type ApplicationInstance,
  isSecret,
  type Model,
  type PartReader,
  type TreeSample,
} from '@vivarium/applications';
import { memoized } from '../../../base/memoized.ts';
import type { PartSource } from '../../../tree/index/parts.ts';
import type { TreeIndex } from '../../../tree/index/tree-index.ts';
import type { IndexView } from '../../../tree/index/view.ts';
import type { TreeReader } from '../../../tree/tree-reader.ts';
import { sampleOf } from '../../../tree/tree-sample.ts';
import type { Coverage } from './state.ts';

export interface ReadModel {
  readonly model: Model;
  readonly coverage: Coverage;
}

interface ReadPart<T> extends Pick<Coverage, 'unlisted'> {
  readonly value: T;
}

/** Creates the view of the index that computes an application's model. */
export function modelView(
  index: TreeIndex,
  { application, root }: ApplicationInstance,
): IndexView<ReadModel> {
  return index.view(async (tree) => {
    const unlisted: string[] = [];
    const coverage = { parts: 0, unreadParts: 0, unlisted };
    const model = await application.read(root, {
      ...notingUnlisted(tree, unlisted),
      async parts(reader, paths) {
        const results = await tree.parts(sourceOf(reader), paths);
        coverage.parts += results.length;
        coverage.unreadParts += results.filter((result) => result === null).length;
        for (const result of results) if (result !== null) unlisted.push(...result.unlisted);
        return results.map((result) => result?.value ?? null);
      },
    });
    return { model, coverage };
  });
}

const sourceOf = memoized(
  <T>(reader: PartReader<T>): PartSource<ReadPart<T>> => ({
    agedBy: reader.agedBy,
    async read(path, tree) {
      const unlisted: string[] = [];
      return { value: await reader.read(path, notingUnlisted(tree, unlisted)), unlisted };
    },
  }),
);

/** Returns a sample that adds each list that it cannot read to `unlisted`, so that no model can pass it off as empty. */
function notingUnlisted(tree: TreeReader, unlisted: string[]): TreeSample {
  const sample = sampleOf(tree);
  return {
    node: sample.node,
    async names(path, max) {
      const names = await sample.names(path, max);
      if (names === 'unknown' && !isSecret(path)) unlisted.push(path);
      return names;
    },
  };
}
