import { useQuery } from '@tanstack/react-query';
import type { NodeView } from '@vivarium/contract';
import { Plus, Trash2 } from 'lucide-react';
import { useRef } from 'react';
import { nodeQuery } from '../../../shared/api/tree.ts';
import { WriteButton } from '../../../shared/guard/write-button.tsx';
import { formatAge } from '../../../shared/i18n/format.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { decodedName, nameOf, parentOf, shortPath, visible, visibleName } from '../../../shared/path.ts';
import { useStore } from '../../../shared/store.ts';
import { useNowMs } from '../../../shared/stores/clock.ts';
import { live } from '../../../shared/stores/live.ts';
import { useRightBlock, useWriteBlock, writeBlockOf } from '../../../shared/stores/write-block.ts';
import { AgedNote } from '../../../shared/ui/aged-note.tsx';
import { Button, Choice } from '../../../shared/ui/button.tsx';
import { Pane } from '../../../shared/ui/pane.tsx';
import { TABS, type Tab } from '../../../shared/url/tree-search.ts';
import { usePlace } from '../../../shared/url/use-place.ts';
import { faultOf } from '../../../shared/wire/fault.ts';
import { useNodeTexts } from '../en.ts';
import { ownerKind } from '../owner-kind.ts';
import { AclPart } from './acl-part.tsx';
import { DataPart } from './data-part.tsx';
import { HistoryPart } from './history-part.tsx';
import { MaskedPart } from './masked-part.tsx';
import css from './node.module.css';
import { type NodeAct, NodeActs } from './node-acts.tsx';
import { QuotaPart } from './quota-part.tsx';
import { Refused } from './refused.tsx';
import { StatTable } from './stat-table.tsx';
import { WatchesPart } from './watches-part.tsx';

export interface NodePaneProps {
  /** Opens the dialog for a new child, optionally with a name. */
  readonly onCreate: (parent: string, name?: string) => void;
  readonly onDelete: (node: NodeView) => void;
  readonly onAct: (act: NodeAct, path: string) => void;
}

export function NodePane({ onCreate, onDelete, onAct }: NodePaneProps) {
  const nt = useNodeTexts();
  const { path, search, go } = usePlace();
  const query = useQuery(nodeQuery(path));
  const block = useWriteBlock('edit', path);
  const canWrite = block === null;
  const last = useLast(path, query.data);
  const node = query.data ?? last;
  const isGone = query.error !== null && faultOf(query.error).code === 'NONODE' && last !== undefined;
  const isAway =
    isGone || (node === undefined && query.error !== null && faultOf(query.error).code !== 'NOAUTH');
  const isEphemeral = node !== undefined && ownerKind(node.stat.ephemeralOwner) === 'session';
  const decoded = decodedName(nameOf(path));
  const tab: Tab = search.tab ?? 'data';
  const Value = node?.isMasked === true ? MaskedPart : DataPart;
  return (
    <Pane
      title={nt('pane.node')}
      caption={
        node ? (
          <span className={css.caption}>
            <NodeCaption node={node} />
          </span>
        ) : undefined
      }
      className={css.pane}
      end={
        <>
          <WriteButton
            icon={Plus}
            path={path}
            onWrite={() => onCreate(path)}
            disabled={isAway || isEphemeral}
          >
            {nt('node.create')}
          </WriteButton>
          <WriteButton
            icon={Trash2}
            path={path}
            look="danger"
            onWrite={() => node && onDelete(node)}
            disabled={isGone || !node || path === '/'}
          >
            {nt('node.delete')}
          </WriteButton>
          <NodeActs
            path={path}
            isAway={isAway}
            isMasked={node?.isMasked === true}
            onAct={(act) => onAct(act, path)}
          />
        </>
      }
    >
      <div className={css.title}>
        <span className={`mono ${css.path}`} title={path} data-testid="node-path">
          {shortPath(path.split('/').map(visibleName).join('/'), 90)}
        </span>
        {decoded === null ? null : <span className={`mono ${css.decoded}`}>{visible(decoded)}</span>}
      </div>
      <RoleNote path={path} />
      <AgedNote readAtMs={node?.readAtMs ?? null} />
      {query.error !== null && !isGone ? (
        <Refused
          path={path}
          fault={faultOf(query.error)}
          block={block}
          onGo={(next) => void go({ path: next })}
          onCreate={(name) => onCreate('/', name)}
        />
      ) : null}
      {isGone ? (
        <p className={css.gone}>
          {nt('node.gone')}{' '}
          <Button onClick={() => void go({ path: parentOf(path) })}>{nt('missing.parent')}</Button>
        </p>
      ) : null}
      {node ? (
        <>
          <div className={css.tabs}>
            <Choice
              label={nt('node.tabs')}
              value={tab}
              onChoose={(next) => void go({ tab: next }, true)}
              options={TABS.map((value) => ({ value, text: nt(`tab.${value}`) }))}
            />
            <ReadAge node={node} />
          </div>
          {tab === 'data' ? <Value key={node.path} node={node} canWrite={canWrite && !isGone} /> : null}
          {tab === 'stat' ? <StatTable stat={node.stat} /> : null}
          {tab === 'acl' ? <AclPart key={node.path} node={node} canWrite={canWrite && !isGone} /> : null}
          {tab === 'watches' ? <WatchesPart node={node} /> : null}
          {tab === 'quota' ? <QuotaPart node={node} canWrite={!isGone} /> : null}
          {tab === 'history' ? (
            <HistoryPart
              node={node}
              canWrite={canWrite && !isGone}
              onRestore={() => void go({ tab: 'data', as: 'text' })}
            />
          ) : null}
        </>
      ) : query.isPending ? (
        <p className={css.wait}>{nt('node.loading')}</p>
      ) : null}
    </Pane>
  );
}

/**
 * Returns the last known state of this path, so that the data and the draft of a deleted node stay visible.
 */
function useLast(path: string, node: NodeView | undefined): NodeView | undefined {
  const last = useRef<NodeView | undefined>(undefined);
  if (node !== undefined) last.current = node;
  return last.current?.path === path ? last.current : undefined;
}

/** Says why the person's role cannot write here. The tooltips of disabled buttons reach neither touch nor keyboard. */
function RoleNote({ path }: { readonly path: string }) {
  const nt = useNodeTexts();
  const kind = useStore(live, (now) => writeBlockOf(now, 'edit', [path]));
  const block = useWriteBlock('edit', path);
  const isLacking = useRightBlock('edit', path) !== null;
  if (!isLacking && kind !== 'write.lockedForRole') return null;
  return (
    <p className={css.role} data-testid="role-note">
      {kind === 'write.role' ? nt('node.viewer') : block}
    </p>
  );
}

function NodeCaption({ node }: { readonly node: NodeView }) {
  const t = useTranslate();
  const nt = useNodeTexts();
  const kind = ownerKind(node.stat.ephemeralOwner);
  if (kind === 'session') return nt('tree.ephemeral');
  if (kind === 'container') return nt('stat.container');
  return node.stat.numChildren > 0 ? t('tree.children', { n: node.stat.numChildren }) : null;
}

function ReadAge({ node }: { readonly node: NodeView }) {
  const t = useTranslate();
  const nt = useNodeTexts();
  const nowMs = useNowMs();
  const skewMs = useStore(live, (now) => now.skewMs);
  return (
    <span className={`label ${css.age}`}>
      <span className="mono" data-testid="node-version">
        {nt('node.version', { version: node.stat.version })}
      </span>
      {/* Znodes that ZooKeeper created itself have an mtime of 0, so show no age. */}
      {node.stat.mtimeMs === 0 ? '' : <span>{formatAge(nowMs + skewMs - node.stat.mtimeMs, t)}</span>}
    </span>
  );
}
