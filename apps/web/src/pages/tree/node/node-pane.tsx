import { Plus } from 'lucide-react';
import { useLayoutEffect, useMemo } from 'react';
import { WriteButton } from '../../../shared/guard/write-button.tsx';
import { faultOf } from '../../../shared/http/fault.ts';
import { MeaningLine } from '../../../shared/impact/impact.tsx';
import { ownerKind } from '../../../shared/owner-kind.ts';
import { nameOf, parentOf } from '../../../shared/path.ts';
import { useStore } from '../../../shared/store.ts';
import { aclDrafts, setAclDraft } from '../../../shared/stores/acl-drafts.ts';
import {
  useRightDisabledReason,
  useWriteDisabledReason,
  writeDisabledReason,
} from '../../../shared/stores/disabled-reason.ts';
import { useStream } from '../../../shared/stores/stream-store.ts';
import { useEarliestNode } from '../../../shared/stores/streamed-node.ts';
import { useNode } from '../../../shared/stores/use-node.ts';
import { Button } from '../../../shared/ui/controls/button.tsx';
import { Pane } from '../../../shared/ui/layout/pane.tsx';
import { useIsPhone } from '../../../shared/ui/layout/use-is-phone.ts';
import { useIsSkimmed } from '../../../shared/ui/loading/use-is-skimmed.ts';
import { AgedNote } from '../../../shared/ui/notes/aged-note.tsx';
import { useTreeParams } from '../../../shared/url/use-tree-params.ts';
import { MenuButton } from '../actions/znode-menu.tsx';
import { useNodeTexts } from '../en.ts';
import { isMaximised } from '../maximised.ts';
import { noteShown } from '../pressed-node.ts';
import css from './node.module.css';
import { NodeCaption, NodeHead } from './node-head.tsx';
import { NodeTabs } from './node-tabs.tsx';
import { ReadFailureNote } from './read-failure-note.tsx';
import { type Template, templateOf } from './template.ts';
import { useValueTyping } from './value-typing.ts';

export interface NodePaneProps {
  /** Opens the dialog for a new child, optionally with a name. */
  readonly onCreate: (parent: string, name?: string, like?: Template) => void;
}

export function NodePane({ onCreate }: NodePaneProps) {
  const t = useNodeTexts();
  const { path, search, go } = useTreeParams();
  const query = useNode(path);
  const disabledReason = useWriteDisabledReason('edit', path);
  const canWrite = disabledReason === null;
  const needsRead = search.tab === 'acl' || search.tab === 'stat';
  const node = useEarliestNode(needsRead ? null : path, query);
  const isSkimmed = useIsSkimmed(path);
  useValueTyping(path, isSkimmed || (node === undefined && query.isPending));
  useLayoutEffect(() => noteShown(path), [path]);
  const isGone = query.error !== null && faultOf(query.error).code === 'NONODE' && node !== undefined;
  const isAway =
    isGone || (node === undefined && query.error !== null && faultOf(query.error).code !== 'NOAUTH');
  const isEphemeral = node !== undefined && ownerKind(node.stat.ephemeralOwner) === 'session';
  const isPhone = useIsPhone();
  // The tree says how old the data is, wherever it is in view.
  const isTreeHidden = useStore(isMaximised, (state) => state) || isPhone;
  const template = useMemo(() => (isGone ? templateOf(node) : null), [isGone, node]);
  return (
    <Pane
      title={t('pane.node')}
      head={
        <NodeHead path={path} caption={node && <NodeCaption node={node} />}>
          <WriteButton
            icon={Plus}
            path={path}
            onWrite={() => onCreate(path)}
            disabled={isAway || isEphemeral}
          >
            <span className="unseen-on-phone">{t('node.create')}</span>
          </WriteButton>
          <MenuButton id="node-acts" variant="quiet" label={t('more.label')} path={path} />
        </NodeHead>
      }
    >
      {isSkimmed || (isAway && !isGone) ? null : <MeaningLine path={path} />}
      <RoleNote path={path} />
      {query.error !== null && !isGone ? (
        <ReadFailureNote
          path={path}
          fault={faultOf(query.error)}
          disabledReason={disabledReason}
          onGo={(next) => void go({ path: next })}
          onCreate={(name) => onCreate('/', name)}
        />
      ) : null}
      {node === undefined && query.error !== null ? <StrandedAcl path={path} /> : null}
      {isGone ? (
        <p className={`caution ${css.ask}`}>
          {t('node.gone')}{' '}
          {template === null ? null : (
            <WriteButton
              icon={Plus}
              path={path}
              onWrite={() => onCreate(parentOf(path), nameOf(path), template)}
            >
              {t('node.createAgain')}
            </WriteButton>
          )}{' '}
          <Button onClick={() => void go({ path: parentOf(path) })}>{t('missing.parent')}</Button>
        </p>
      ) : null}
      {node || query.isPending || isSkimmed ? (
        <NodeTabs
          // The tabs belong to no znode while a held key skims, so that its steps do not render them.
          path={isSkimmed ? '' : path}
          node={isSkimmed ? undefined : node}
          canWrite={canWrite && !isGone}
          isGone={isGone}
        />
      ) : null}
      {isTreeHidden && <AgedNote readAtMs={node?.readAtMs ?? null} />}
    </Pane>
  );
}

/** Offers to discard the ACL draft of a znode that has no ACL tab, because it is gone or cannot be read. */
function StrandedAcl({ path }: { readonly path: string }) {
  const t = useNodeTexts();
  if (!useStore(aclDrafts, (all) => all.has(path))) return null;
  return (
    <p className={`caution ${css.ask}`}>
      {t('acl.unsaved')} <Button onClick={() => setAclDraft(path, null)}>{t('editor.discard')}</Button>
    </p>
  );
}

/** Says why the person's role cannot write here. The tooltips of disabled buttons reach neither touch nor keyboard. */
function RoleNote({ path }: { readonly path: string }) {
  const t = useNodeTexts();
  const kind = useStream((state) => writeDisabledReason(state, 'edit', [path]));
  const disabledReason = useWriteDisabledReason('edit', path);
  const isLacking = useRightDisabledReason('edit', path) !== null;
  if (!isLacking && kind !== 'write.lockedForRole') return null;
  return (
    <p className="note" data-testid="role-note">
      {kind === 'write.role' ? t('node.viewer') : disabledReason}
    </p>
  );
}
