import { isPublicSearch } from '@vivarium/contract';
import { type KeyboardEvent, useState } from 'react';
import { nodeExists } from '../../../shared/api/tree.ts';
import { displayPath } from '../../../shared/path.ts';
import { SearchField } from '../../../shared/ui/controls/field.tsx';
import { useIsPhone } from '../../../shared/ui/layout/use-is-phone.ts';
import { hasWildcard } from '../../../shared/url/search-search.ts';
import { NO_SEARCH } from '../../../shared/url/tree-search.ts';
import { useTreeGo, useTreeParam } from '../../../shared/url/use-tree-params.ts';
import { useNodeTexts } from '../en.ts';
import css from '../tree-pane.module.css';
import { pastedPath, resolvePath } from '../workbench/pasted-path.ts';

/** Returns the znode whose path is in a text, such as a line of a log; null if there is no such znode. */
export async function znodeIn(text: string): Promise<string | null> {
  const pasted = /[/／]/.test(text) ? pastedPath(text) : null;
  if (pasted === null) return null;
  // A log line may contain a session id, which must not appear in the URL of a request.
  const exists = async (path: string): Promise<boolean> => isPublicSearch(path) && nodeExists(path, null);
  const existence = await Promise.all(pasted.readings.map(exists));
  const path = pasted.readings[existence.indexOf(true)] ?? null;
  return path === '/' && text.trim() !== '/' ? null : path;
}

/** The field of the search. Enter opens a path, and extends any other search to values. */
export function TreeSearchField({ onFocus }: { readonly onFocus: () => void }) {
  const t = useNodeTexts();
  const isPhone = useIsPhone();
  const go = useTreeGo();
  const q = useTreeParam('q') ?? '';
  const within = useTreeParam('within');
  const pane = useTreeParam('pane');
  // The URL follows with a delay, which would move the caret and end the composition of an input method.
  const [typed, setTyped] = useState<string | null>(null);
  if (typed === q) setTyped(null);
  // A search gets one history entry, so that Back returns to the znode that was open.
  const isSearching = typed !== null || (q !== '' && pane !== 'node');
  const submit = async (field: HTMLInputElement): Promise<void> => {
    const text = field.value;
    // A mistyped path opens too, because its page offers the nearest ancestor.
    const plain = text.trim().startsWith('/') && !hasWildcard(text) ? pastedPath(text) : null;
    const path = await (plain ? resolvePath(plain, (each) => nodeExists(each, null)) : znodeIn(text));
    if (!field.isConnected || field.value !== text) return;
    if (path === null) return go({ q: text, values: '1', pane: 'tree' }, isSearching);
    setTyped(null);
    // Back returns to the znode before, not to the typed path.
    await go({ ...NO_SEARCH, path, pane: isPhone ? 'node' : undefined }, isSearching);
    if (document.activeElement === field) document.getElementById('tree')?.focus();
  };
  const onKeyDown = ({ key, nativeEvent, currentTarget }: KeyboardEvent<HTMLInputElement>): void => {
    if (nativeEvent.isComposing) return;
    if (key === 'ArrowDown')
      (
        document.querySelector<HTMLElement>('table:has([data-result])') ?? document.getElementById('tree')
      )?.focus();
    if (key === 'Escape') void go(NO_SEARCH, true);
    if (key === 'Enter' && currentTarget.value.trim() !== '') void submit(currentTarget);
  };
  return (
    <SearchField
      className={css.search}
      id="tree-search"
      label={t('tree.search')}
      placeholder={
        within === undefined ? t('tree.search') : t('tree.searchIn', { path: displayPath(within) })
      }
      title={t('tree.searchHint')}
      autoCapitalize="off"
      value={typed ?? q}
      onText={(text) => {
        setTyped(text);
        // Searching values reads the whole tree, so it waits for Enter again.
        void go(
          text === '' ? NO_SEARCH : { q: text, values: undefined, pane: 'tree' },
          isSearching || text === '',
        );
      }}
      {...{ onFocus, onKeyDown }}
    />
  );
}
