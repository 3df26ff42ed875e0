import { useQuery } from '@tanstack/react-query';
import { useMemo, useSyncExternalStore } from 'react';
import { pastChangesQuery, pastNodeQuery } from '../../../shared/api/past.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import type { Row } from '../../../shared/stores/loaded-node.ts';
import { useTree } from '../../../shared/stores/tree-context.ts';
import { Button } from '../../../shared/ui/button.tsx';
import { copyText } from '../../../shared/ui/copy.ts';
import { Pane } from '../../../shared/ui/pane.tsx';
import { useIsPhone } from '../../../shared/ui/use-is-phone.ts';
import { useTreeParams } from '../../../shared/url/use-tree-params.ts';
import { useNodeTexts } from '../en.ts';
import type { TreeAction } from '../tree-keys.ts';
import paneCss from '../tree-pane.module.css';
import { TreeRows } from '../tree-rows.tsx';
import { CompareMenu, momentText } from './compare-menu.tsx';
import { usePastTreeTexts } from './en.ts';
import css from './past.module.css';
import type { PastPaneProps } from './past-node-pane.tsx';
import { RestoreActions } from './restore-actions.tsx';

/** Shows the past tree with two columns: each znode's size at that time, and what has changed since. */
export function PastTreePane({ moment, later, onRestore }: PastPaneProps) {
  const t = usePastTreeTexts();
  const tCommon = useTranslate();
  const tNode = useNodeTexts();
  const isPhone = useIsPhone();
  const tree = useTree();
  const { path, search, go } = useTreeParams();
  const isShort = search.only !== undefined;
  const all = useSyncExternalStore(tree.model.subscribe, tree.model.rows);
  const rows = useMemo(() => (isShort ? all.filter(isDifferent) : all), [all, isShort]);
  const dispatch = (next: TreeAction): void => {
    if (next.type === 'go') return void go({ path: next.path }, true);
    // On phones the first tap selects a znode for the restore buttons below the list, and the second opens it.
    if (next.type === 'pick')
      return void go({ path: next.path, ...(isPhone && next.path === path && { pane: 'node' }) }, true);
    if (next.type === 'open') return void tree.open(next.path);
    if (next.type === 'more') return void tree.more(next.path);
    if (next.type === 'close') tree.close(next.path);
    if (next.type === 'copy') void copyText(next.path, tCommon('path.copied'));
    if (next.type === 'openSiblings') for (const sibling of next.paths) void tree.open(sibling);
  };
  return (
    <Pane
      title={tNode('pane.tree')}
      caption={t(later === null ? 'tree.caption' : 'tree.captionLater')}
      className={paneCss.pane}
    >
      <div className={css.sum}>
        <Sum at={moment.at} later={later?.at ?? null} />
        <Button
          variant="quiet"
          aria-pressed={isShort}
          onClick={() => void go({ only: isShort ? undefined : 'differences' }, true)}
        >
          {t('tree.onlyDifferences')}
        </Button>
        <CompareMenu moment={moment} later={later} />
      </div>
      <div className={`label ${css.columns}`} aria-hidden="true">
        <span>{t('tree.znode')}</span>
        <span>{momentText(moment)}</span>
        <span>{later === null ? t('tree.now') : momentText(later)}</span>
      </div>
      <TreeRows rows={rows} cursor={path} onAction={dispatch} />
      {isPhone ? <Dock path={path} moment={moment} onRestore={onRestore} /> : null}
    </Pane>
  );
}

/** Restore buttons below the tree, for phones, where the znode's detail pane is hidden. */
function Dock({ path, moment, onRestore }: Omit<PastPaneProps, 'later'> & { readonly path: string }) {
  const { data: node } = useQuery(pastNodeQuery(moment.at, path));
  return node === undefined ? null : <RestoreActions node={node} moment={moment} onRestore={onRestore} />;
}

function isDifferent(row: Row): boolean {
  return row.kind !== 'node' || row.since === undefined || row.since.what !== 'same' || row.since.below > 0;
}

/** Shows how many znodes in the whole tree were removed, changed or added since `at`. */
function Sum({ at, later }: { readonly at: string; readonly later: string | null }) {
  const t = usePastTreeTexts();
  const { data, isError } = useQuery(pastChangesQuery(at, later, '/'));
  if (data === undefined)
    return <span className={css.counts}>{t(isError ? 'uncompared' : 'comparing')}</span>;
  const { removed, changed, added } = data;
  return (
    <span className={css.counts} data-testid="past-counts">
      <span data-what="removed">
        <b aria-hidden="true">−</b> {t('removed', { n: removed })}
      </span>
      <span data-what="changed">
        <b aria-hidden="true">~</b> {t('changed', { n: changed })}
      </span>
      <span data-what="added">
        <b aria-hidden="true">+</b> {t('added', { n: added })}
      </span>
    </span>
  );
}
