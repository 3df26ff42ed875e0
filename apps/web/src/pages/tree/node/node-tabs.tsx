import type { NodeView, StatView } from '@vivarium/contract';
import { type ComponentType, memo, useEffect, useRef, useState } from 'react';
import { formatCount } from '../../../shared/i18n/format.ts';
import { sourceHas } from '../../../shared/source.ts';
import { useStore } from '../../../shared/store.ts';
import { aclDrafts } from '../../../shared/stores/acl-drafts.ts';
import { drafts } from '../../../shared/stores/drafts.ts';
import { useZnode } from '../../../shared/stores/znodes.ts';
import { Tabs } from '../../../shared/ui/controls/tabs.tsx';
import { TABS, type Tab } from '../../../shared/url/tree-search.ts';
import { useTreeGo, useTreeParam } from '../../../shared/url/use-tree-params.ts';
import { ChildrenTab } from '../children/children-tab.tsx';
import { FilterBar } from '../children/filter-bar.tsx';
import { useNodeTexts } from '../en.ts';
import { useWaitingChange } from '../save/waiting-saves.ts';
import { AclTab } from './acl-tab.tsx';
import { AclTable } from './acl-table.tsx';
import { CodeArea } from './code/lazy-code-area.ts';
import { DataTab } from './data-tab.tsx';
import { HistoryTab } from './history-tab.tsx';
import { LoadingArea, LoadingEditor } from './loading-value.tsx';
import { MaskedDataTab } from './masked-data-tab.tsx';
import { NodeFacts, ReadFrom } from './node-head.tsx';
import { QuotaTab } from './quota-tab.tsx';
import { StatTable } from './stat-table.tsx';
import { useUnusedTabs } from './use-unused-tabs.ts';
import { WatchesTab } from './watches-tab.tsx';

export interface NodeTabProps {
  readonly node: NodeView;
  /** False if writes are blocked, or the znode is gone. */
  readonly canWrite: boolean;
  /** Whether the znode was deleted; `node` is then its last known state. */
  readonly isGone: boolean;
}

/** The content of the other tabs. It is mounted anew for each znode. */
const CONTENT: Readonly<Record<Exclude<Tab, 'data'>, ComponentType<NodeTabProps>>> = {
  children: ChildrenTab,
  stat: ({ node }) => <StatTable stat={node.stat} />,
  acl: sourceHas('writes') ? AclTab : AclTable,
  watches: WatchesTab,
  quota: ({ node, isGone }) => <QuotaTab node={node} canWrite={!isGone} />,
  history: HistoryTab,
};

/** Files know no watches, and show a quota as the znodes below /zookeeper/quota. */
const SHOWN = TABS.filter((tab) => sourceHas('sessions') || (tab !== 'watches' && tab !== 'quota'));

interface NodeTabsProps extends Omit<NodeTabProps, 'node'> {
  readonly path: string;
  /** Undefined while it loads. The tabs then stay in place, without any content. */
  readonly node: NodeView | undefined;
}

/** The tabs of a znode, and the content of the chosen one. */
export const NodeTabs = memo(function NodeTabs({ path, node, canWrite, isGone }: NodeTabsProps) {
  const t = useNodeTexts();
  const go = useTreeGo();
  const search = { tab: useTreeParam('tab'), cleanup: useTreeParam('cleanup'), as: useTreeParam('as') };
  const listed = useZnode(node === undefined ? path : null)?.stat;
  const stat = node?.stat ?? listed ?? undefined;
  const { first, isLeaf, onChoose } = useFirstTab(path, stat, node?.data);
  // The tab stays from one znode to the next, but a leaf does not open on its empty list of children.
  const requested = search.tab === 'children' && isLeaf && search.cleanup === undefined ? 'data' : search.tab;
  const tab = SHOWN.find((each) => each === requested) ?? (search.as === undefined ? first : 'data');
  const unused = useUnusedTabs(path, node !== undefined);
  const hasAclDraft = useStore(aclDrafts, (all) => all.has(path));
  const isWaiting = useWaitingChange(path) !== undefined;
  const numChildren = stat?.numChildren ?? 0;
  useEffect(CodeArea.preload, []);
  return (
    <Tabs
      label={t('node.tabs')}
      value={tab}
      onChoose={(next) => void go({ tab: next }, true).then(onChoose)}
      options={SHOWN.filter((each) => each === tab || !unused.includes(each)).map((value) => ({
        value,
        text:
          t(value === 'acl' && hasAclDraft ? 'acl.unsaved' : `tab.${value}`) +
          (value === 'children' && numChildren > 0 ? ` ${formatCount(numChildren)}` : ''),
      }))}
      end={
        node === undefined ? null : tab === 'children' ? (
          <>
            {sourceHas('status') && <ReadFrom node={node} />}
            <FilterBar key={path} />
          </>
        ) : (
          <NodeFacts node={node} namesSource={tab === 'stat'} />
        )
      }
    >
      <TabContent {...{ path, tab, node, isGone }} canWrite={canWrite && !(isWaiting && tab === 'data')} />
    </Tabs>
  );
});

const TabContent = memo(function TabContent({
  path,
  tab,
  node,
  ...props
}: NodeTabsProps & { readonly tab: Tab }) {
  if (tab === 'data') return <DataContent path={path} node={node} {...props} />;
  const Content = CONTENT[tab];
  return node === undefined ? (
    <LoadingArea path={path} />
  ) : (
    <Content key={node.path} node={node} {...props} />
  );
});

/** Keeps `DataTab` mounted from one znode to the next. */
function DataContent({ path, node, ...props }: NodeTabsProps) {
  const last = useRef<NodeView>(undefined);
  if (node !== undefined) last.current = node.isMasked === true ? undefined : node;
  if (node?.isMasked === true) return <MaskedDataTab key={node.path} node={node} {...props} />;
  if (last.current === undefined) return <FirstLoading path={path} />;
  return (
    <DataTab
      {...props}
      node={last.current}
      isPast={!sourceHas('writes')}
      loadingPath={node === undefined ? path : undefined}
    />
  );
}

/** Shows the editor's frame only if the tree lists the znode. Otherwise, it may turn out to be a folder. */
function FirstLoading({ path }: Pick<NodeTabsProps, 'path'>) {
  if (!useZnode(path)?.stat) return <LoadingArea path={path} isForValue />;
  return (
    <LoadingEditor path={path}>
      <select disabled />
    </LoadingEditor>
  );
}

/**
 * A parent without data opens on Children. The choice is made once for each znode, so that no change switches it.
 * Until `data` has loaded, it is a guess.
 */
function useFirstTab(path: string, stat: StatView | undefined, data: string | undefined) {
  const { dataLength = 0, numChildren = 0 } = stat ?? {};
  // Curator, and with it Dubbo, stores the creator's IP address in a znode that was given no data.
  const hasNoData = dataLength === 0 || (dataLength < 16 && /^\d+(\.\d+){3}$/.test(atob(data ?? '')));
  const isFolder = hasNoData && numChildren > 0 && drafts.get(path) === undefined;
  const isLoaded = data !== undefined;
  const current = {
    path,
    isLoaded,
    first: isFolder ? 'children' : 'data',
    isLeaf: stat?.numChildren === 0,
  } as const;
  const [opened, setOpened] = useState(current);
  const [chosenOn, setChosenOn] = useState<string | null>(null);
  const isSame = opened.path === path && opened.isLoaded === isLoaded;
  if (!isSame) setOpened(current);
  if (chosenOn !== null && chosenOn !== path) setChosenOn(null);
  const { first, isLeaf } = isSame && isLoaded ? opened : current;
  return { first, isLeaf: isLeaf && chosenOn !== path, onChoose: () => setChosenOn(path) };
}
