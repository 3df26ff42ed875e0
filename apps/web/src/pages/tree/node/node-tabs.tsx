import type { NodeView } from '@vivarium/contract';
import { type ComponentType, useEffect, useState } from 'react';
import { formatCount } from '../../../shared/i18n/format.ts';
import { sourceHas } from '../../../shared/source.ts';
import { useStore } from '../../../shared/store.ts';
import { aclDrafts } from '../../../shared/stores/acl-drafts.ts';
import { drafts } from '../../../shared/stores/drafts.ts';
import { Tabs } from '../../../shared/ui/tabs.tsx';
import { TABS, type Tab } from '../../../shared/url/tree-search.ts';
import { useTreeParams } from '../../../shared/url/use-tree-params.ts';
import { ChildrenTab } from '../children/children-tab.tsx';
import { FilterBar } from '../children/filter-bar.tsx';
import { useNodeTexts } from '../en.ts';
import { useWaitingChange } from '../save/waiting-saves.ts';
import { AclTab } from './acl-tab.tsx';
import { AclTable } from './acl-table.tsx';
import { CodeArea } from './code/lazy-code-area.ts';
import { DataTab } from './data-tab.tsx';
import { HistoryTab } from './history-tab.tsx';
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

/** The content of each tab. It is mounted anew for each znode, except for the bar of `DataTab`. */
const CONTENT: Readonly<Record<Tab, ComponentType<NodeTabProps>>> = {
  data: (props) =>
    props.node.isMasked === true ? (
      <MaskedDataTab key={props.node.path} {...props} />
    ) : (
      <DataTab {...props} isPast={!sourceHas('writes')} />
    ),
  children: ChildrenTab,
  stat: ({ node }) => <StatTable stat={node.stat} />,
  acl: sourceHas('writes') ? AclTab : AclTable,
  watches: WatchesTab,
  quota: ({ node, isGone }) => <QuotaTab node={node} canWrite={!isGone} />,
  history: HistoryTab,
};

/** Files know no watches, and show a quota as the znodes below /zookeeper/quota. */
const SHOWN = TABS.filter((tab) => sourceHas('sessions') || (tab !== 'watches' && tab !== 'quota'));

/** The tabs of a znode, and the content of the chosen one. */
export function NodeTabs(props: NodeTabProps) {
  const t = useNodeTexts();
  const { search, go } = useTreeParams();
  const { first, isLeaf, onChoose } = useFirstTab(props.node);
  // The tab stays from one znode to the next, but a leaf does not open on its empty list of children.
  const requested = search.tab === 'children' && isLeaf && search.cleanup === undefined ? 'data' : search.tab;
  const tab = SHOWN.find((each) => each === requested) ?? (search.as === undefined ? first : 'data');
  const unused = useUnusedTabs(props.node.path);
  const hasAclDraft = useStore(aclDrafts, (all) => all.has(props.node.path));
  const isWaiting = useWaitingChange(props.node.path) !== undefined;
  const Content = CONTENT[tab];
  const { numChildren } = props.node.stat;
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
        tab === 'children' ? (
          <>
            {sourceHas('status') && <ReadFrom node={props.node} />}
            <FilterBar key={props.node.path} />
          </>
        ) : (
          <NodeFacts node={props.node} namesSource={tab === 'stat'} />
        )
      }
    >
      <Content
        key={tab === 'data' ? tab : props.node.path}
        {...props}
        canWrite={props.canWrite && !(isWaiting && tab === 'data')}
      />
    </Tabs>
  );
}

/** A parent without data opens on Children. The choice is made once for each znode, so that no change switches it. */
function useFirstTab({ path, stat, data }: NodeView) {
  // Curator, and with it Dubbo, stores the creator's IP address in a znode that was given no data.
  const hasNoData = stat.dataLength === 0 || (stat.dataLength < 16 && /^\d+(\.\d+){3}$/.test(atob(data)));
  const isFolder = hasNoData && stat.numChildren > 0 && drafts.get(path) === undefined;
  const current = { path, first: isFolder ? 'children' : 'data', isLeaf: stat.numChildren === 0 } as const;
  const [opened, setOpened] = useState(current);
  if (opened.path !== path) setOpened(current);
  return {
    ...(opened.path === path ? opened : current),
    onChoose: () =>
      setOpened((previous) => (previous.path === path ? { ...previous, isLeaf: false } : previous)),
  };
}
