import { type ApplicationInstance, localize, productOf } from '@vivarium/applications';
import type { RestoreWarning } from '@vivarium/contract';
import { isWithin } from '@vivarium/jute';

/** Returns a warning for each application of an earlier tree that a restore of the subtree at `path` would affect. */
export function oldTreeWarnings(
  applications: readonly ApplicationInstance[],
  path: string,
): RestoreWarning[] {
  return applications.flatMap(({ application, root }) => {
    const { kind, parts, texts } = application;
    if (texts.en.oldTree === undefined) return [];
    // An application at `/` shares the tree with others, and owns only its parts.
    const isInside = root === '/' ? parts.includes(path.split('/')[1] ?? '') : isWithin(path, root);
    if (!isInside && !isWithin(root, path)) return [];
    const title = localize((t, language) => t.holds(productOf(application)[language], root));
    return [{ kind, root, title, text: localize((_, language) => texts[language].oldTree ?? '') }];
  });
}
