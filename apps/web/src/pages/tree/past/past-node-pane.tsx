import { useQuery } from '@tanstack/react-query';
import type { NodeView } from '@vivarium/contract';
import { useState } from 'react';
import { pastNodeQuery } from '../../../shared/api/past.ts';
import { faultOf } from '../../../shared/http/fault.ts';
import { spanText } from '../../../shared/i18n/span-text.ts';
import { MeaningLine } from '../../../shared/impact/impact.tsx';
import { useRightDisabledReason } from '../../../shared/stores/disabled-reason.ts';
import { Button } from '../../../shared/ui/button.tsx';
import { FaultNote } from '../../../shared/ui/fault-note.tsx';
import { LazyBoundary } from '../../../shared/ui/lazy-boundary.tsx';
import { Pane } from '../../../shared/ui/pane.tsx';
import { Tabs } from '../../../shared/ui/tabs.tsx';
import type { PastMoment } from '../../../shared/url/past-moment.ts';
import { useTreeParams } from '../../../shared/url/use-tree-params.ts';
import { useNodeTexts } from '../en.ts';
import { AclTable } from '../node/acl-table.tsx';
import { DataTab } from '../node/data-tab.tsx';
import { MaskedDataTab } from '../node/masked-data-tab.tsx';
import nodeCss from '../node/node.module.css';
import { NodeHead } from '../node/node-head.tsx';
import { StatTable } from '../node/stat-table.tsx';
import { ExportDialog } from '../transfer/export-dialog.tsx';
import { type MomentPair, momentText } from './compare-menu.tsx';
import { CurrentStateSection, LaterStateSection } from './current-state-section.tsx';
import { usePastTreeTexts } from './en.ts';
import css from './past.module.css';
import { RestoreActions, type RestoreSelection } from './restore-actions.tsx';

const PARTS = ['data', 'stat', 'acl'] as const;

export interface PastPaneProps extends MomentPair {
  readonly onRestore: (what: RestoreSelection) => void;
}

/** Shows the past and current state of the selected znode, with buttons to restore it. */
export function PastNodePane({ moment, later, onRestore }: PastPaneProps) {
  const t = usePastTreeTexts();
  const tNode = useNodeTexts();
  const { path, search, go } = useTreeParams();
  const { data: pastNode, error } = useQuery(pastNodeQuery(moment.at, path));
  const part = PARTS.find((each) => each === search.tab) ?? 'data';
  const time = momentText(moment);
  const fault = error === null ? null : faultOf(error);
  return (
    <Pane
      title={t('node')}
      head={
        <NodeHead path={path} caption={pastNode && <Caption node={pastNode} moment={moment} />}>
          {pastNode === undefined ? null : <ExportButton path={path} at={moment.at} />}
        </NodeHead>
      }
      className={nodeCss.pane}
    >
      <MeaningLine path={path} />
      {fault === null ? null : fault.code === 'NONODE' ? (
        <div className={css.part}>
          <p>{t('node.absent', { time })}</p>
          <p>
            <Button onClick={() => void go({ at: undefined })}>{t('node.openLive')}</Button>
          </p>
        </div>
      ) : (
        <div className={css.part}>
          <FaultNote fault={fault} />
        </div>
      )}
      {pastNode === undefined ? null : (
        <Tabs
          label={t('node.parts')}
          value={part}
          onChoose={(next) => void go({ tab: next }, true)}
          options={PARTS.map((value) => ({ value, text: tNode(`tab.${value}`) }))}
        >
          <h3 className={css.heading}>{t('node.then', { time })}</h3>
          <div className={css.then}>
            {part !== 'data' ? null : pastNode.isMasked === true ? (
              <MaskedDataTab key={path} node={pastNode} canWrite={false} at={moment.at} />
            ) : (
              <DataTab key={path} node={pastNode} canWrite={false} isPast />
            )}
            {part === 'stat' ? <StatTable stat={pastNode.stat} /> : null}
            {part === 'acl' ? <AclTable node={pastNode} /> : null}
          </div>
          <RestoreActions node={pastNode} moment={moment} onRestore={onRestore} />
          {later === null ? (
            <CurrentStateSection pastNode={pastNode} moment={moment} />
          ) : (
            <LaterStateSection pastNode={pastNode} later={later} />
          )}
        </Tabs>
      )}
    </Pane>
  );
}

function ExportButton({ path, at }: { readonly path: string; readonly at: string }) {
  const t = useNodeTexts();
  const disabledReason = useRightDisabledReason('export');
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button disabledReason={disabledReason} onClick={() => setOpen(true)}>
        {t('more.export')}
      </Button>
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
