import { useQuery } from '@tanstack/react-query';
import type { NodeView } from '@vivarium/contract';
import { Download } from 'lucide-react';
import { useState } from 'react';
import { pastChangesQuery, pastNodeQuery } from '../../../shared/api/past.ts';
import { faultOf } from '../../../shared/http/fault.ts';
import { spanText } from '../../../shared/i18n/span-text.ts';
import { MeaningLine } from '../../../shared/impact/impact.tsx';
import { useRightDisabledReason } from '../../../shared/stores/disabled-reason.ts';
import { Button, IconButton } from '../../../shared/ui/controls/button.tsx';
import { Tabs } from '../../../shared/ui/controls/tabs.tsx';
import { EmptyState } from '../../../shared/ui/layout/empty-state.tsx';
import { Pane } from '../../../shared/ui/layout/pane.tsx';
import { LazyBoundary } from '../../../shared/ui/loading/lazy-boundary.tsx';
import { FaultNote } from '../../../shared/ui/notes/fault-note.tsx';
import type { PastMoment } from '../../../shared/url/past-moment.ts';
import { useTreeParams } from '../../../shared/url/use-tree-params.ts';
import { useNodeTexts } from '../en.ts';
import { AclTable } from '../node/acl-table.tsx';
import { DataTab } from '../node/data-tab.tsx';
import { MaskedDataTab } from '../node/masked-data-tab.tsx';
import css from '../node/node.module.css';
import { NodeHead } from '../node/node-head.tsx';
import { StatTable } from '../node/stat-table.tsx';
import { ExportDialog } from '../transfer/export-dialog.tsx';
import { ChangesTab } from './changes-tab.tsx';
import { CompareMenu, type MomentPair, momentText } from './compare-menu.tsx';
import { CurrentStateSection, LaterStateSection } from './current-state-section.tsx';
import { usePastTreeTexts } from './en.ts';

const TABS = ['data', 'children', 'stat', 'acl'] as const;

/** Shows the selected znode as it was, and how it has changed since. */
export function PastNodePane({ moment, later }: MomentPair) {
  const t = usePastTreeTexts();
  const { path, go } = useTreeParams();
  const { data: pastNode, error } = useQuery(pastNodeQuery(moment.at, path));
  const fault = error === null ? null : faultOf(error);
  return (
    <Pane
      title={t('node')}
      head={
        <NodeHead path={path}>
          <CompareMenu moment={moment} later={later} />
          {pastNode === undefined ? null : <ExportButton path={path} at={moment.at} />}
        </NodeHead>
      }
    >
      <MeaningLine path={path} />
      {fault === null ? null : fault.code === 'NONODE' ? (
        <EmptyState
          title={t('node.absent', { time: momentText(moment) })}
          action={<Button onClick={() => void go({ at: undefined })}>{t('node.openLive')}</Button>}
        />
      ) : (
        <div className={css.sheet}>
          <FaultNote fault={fault} />
        </div>
      )}
      {pastNode === undefined ? null : <PastTabs node={pastNode} moment={moment} later={later} />}
    </Pane>
  );
}

/** A parent lists the changes below it, where the live tree lists its children. */
function PastTabs({ node, moment, later }: MomentPair & { readonly node: NodeView }) {
  const t = usePastTreeTexts();
  const tNode = useNodeTexts();
  const { search, go } = useTreeParams();
  const { path, stat } = node;
  const changes = useQuery(pastChangesQuery(moment.at, later?.at ?? null, path));
  const isParent = stat.numChildren > 0 || changes.data?.list.some((each) => each.path !== path);
  const tabs = TABS.filter((each) => isParent || each !== 'children');
  const first = stat.numChildren > 0 && stat.dataLength === 0 ? 'children' : 'data';
  const tab = tabs.find((each) => each === search.tab) ?? first;
  return (
    <Tabs
      label={t('node.parts')}
      value={tab}
      onChoose={(next) => void go({ tab: next }, true)}
      options={tabs.map((value) => ({
        value,
        text: value === 'children' ? t('since.title') : tNode(`tab.${value}`),
      }))}
      end={
        <span className="label">
          <Caption node={node} moment={moment} />
        </span>
      }
    >
      {tab !== 'data' ? null : node.isMasked === true ? (
        <MaskedDataTab key={path} node={node} canWrite={false} at={moment.at} />
      ) : (
        <DataTab key={path} node={node} canWrite={false} isPast />
      )}
      {tab === 'stat' ? <StatTable stat={stat} /> : null}
      {tab === 'acl' ? <AclTable node={node} /> : null}
      {tab === 'children' ? (
        <ChangesTab path={path} changes={changes} />
      ) : later === null ? (
        <CurrentStateSection pastNode={node} moment={moment} />
      ) : (
        <LaterStateSection pastNode={node} later={later} />
      )}
    </Tabs>
  );
}

function ExportButton({ path, at }: { readonly path: string; readonly at: string }) {
  const t = useNodeTexts();
  const disabledReason = useRightDisabledReason('export');
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <IconButton
        variant="quiet"
        icon={Download}
        label={t('more.export')}
        disabledReason={disabledReason}
        onClick={() => setOpen(true)}
      />
      <LazyBoundary fallback={null} takesKeys>
        {isOpen ? <ExportDialog path={path} at={at} onClose={() => setOpen(false)} /> : null}
      </LazyBoundary>
    </>
  );
}

function Caption({ node, moment }: { readonly node: NodeView; readonly moment: PastMoment }) {
  const t = usePastTreeTexts();
  const tNode = useNodeTexts();
  const { version, mtimeMs } = node.stat;
  if (moment.atMs === null || mtimeMs === 0) return tNode('node.version', { version });
  return t('node.version', { version, age: spanText(moment.atMs - mtimeMs, t) });
}
