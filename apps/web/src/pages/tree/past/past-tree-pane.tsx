import { useNavigate } from '@tanstack/react-router';
import { Ellipsis } from 'lucide-react';
import { useMemo, useSyncExternalStore } from 'react';
import { currentEnsemble } from '../../../shared/http/address.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import type { Row } from '../../../shared/stores/loaded-node.ts';
import { streamStore } from '../../../shared/stores/stream-store.ts';
import { useTree } from '../../../shared/stores/tree-context.ts';
import { SegmentedControl } from '../../../shared/ui/controls/button.tsx';
import { Pane } from '../../../shared/ui/layout/pane.tsx';
import { useIsPhone } from '../../../shared/ui/layout/use-is-phone.ts';
import { copyText } from '../../../shared/ui/output/copy.ts';
import { Menu } from '../../../shared/ui/overlays/menu.tsx';
import { searchOfTime } from '../../../shared/url/activity-search.ts';
import { useTreeParams } from '../../../shared/url/use-tree-params.ts';
import { useNodeTexts } from '../en.ts';
import type { TreeAction } from '../tree-keys.ts';
import css from '../tree-pane.module.css';
import { TreeRows } from '../tree-rows.tsx';
import { usePageItems } from '../use-page-items.ts';
import type { MomentPair } from './compare-menu.tsx';
import { usePastTreeTexts } from './en.ts';

/** Shows the past tree, and marks the znodes that have changed since. */
export function PastTreePane(moments: MomentPair) {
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
  const head = (
    <header className={css.head}>
      <h2 className="unseen">{tNode('pane.tree')}</h2>
      <SegmentedControl
        label={t('tree.show')}
        value={search.only ?? 'all'}
        options={[
          { value: 'all', text: t('tree.all') },
          { value: 'differences', text: t('tree.onlyDifferences') },
        ]}
        onChoose={(only) => void go({ only: only === 'all' ? undefined : 'differences' }, true)}
      />
      <PastTreeMenu {...moments} />
    </header>
  );
  return (
    <Pane title={tNode('pane.tree')} className={css.pane} head={head}>
      <TreeRows rows={rows} cursor={path} onAction={dispatch} />
    </Pane>
  );
}

function PastTreeMenu({ moment: { atMs }, later }: MomentPair) {
  const t = usePastTreeTexts();
  const tNode = useNodeTexts();
  const navigate = useNavigate();
  const { path } = useTreeParams();
  const pages = usePageItems();
  const showActivity = (): void => {
    const toMs = later?.atMs ?? Date.now() + streamStore.get().skewMs;
    const search = { ...(path !== '/' && { path }), ...(atMs !== null && searchOfTime(atMs, toMs)) };
    void navigate({ to: '/c/$conn/activity', params: { conn: currentEnsemble }, search });
  };
  return (
    <Menu
      variant="quiet"
      label={tNode('tree.menu')}
      face={<Ellipsis size={15} aria-hidden />}
      items={[{ id: 'activity', text: t('since.activity'), run: showActivity }, ...pages]}
    />
  );
}

function isDifferent(row: Row): boolean {
  return row.kind !== 'node' || row.since === undefined || row.since.what !== 'same' || row.since.below > 0;
}
