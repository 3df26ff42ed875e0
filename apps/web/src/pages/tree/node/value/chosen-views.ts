import { ensembleKey } from '../../../../shared/http/address.ts';
import { storedValue } from '../../../../shared/stores/stored-choice.ts';
import type { ViewParam } from '../../../../shared/url/tree-search.ts';

const PATHS_MAX = 200;

/** One line for each path, the latest first: the view, a blank and the path. A path has no line break. */
const stored = storedValue<string>(ensembleKey('vivarium.views'), (text) => text ?? '');

const isOf = (line: string, path: string): boolean => line.slice(line.indexOf(' ') + 1) === path;

/** Returns the view that was chosen by hand for a path. */
export function chosenView(path: string): ViewParam | undefined {
  return stored
    .get()
    .split('\n')
    .find((line) => isOf(line, path))
    ?.split(' ', 1)[0];
}

export function rememberView(path: string, view: ViewParam | undefined): void {
  const others = stored
    .get()
    .split('\n')
    .filter((line) => line !== '' && !isOf(line, path));
  stored.set([...(view === undefined ? [] : [`${view} ${path}`]), ...others].slice(0, PATHS_MAX).join('\n'));
}
