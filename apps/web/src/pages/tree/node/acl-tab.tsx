import { useQuery } from '@tanstack/react-query';
import { type AclView, lacksHashes, type NodeView } from '@vivarium/contract';
import { useState } from 'react';
import { identityQuery } from '../../../shared/api/identity.ts';
import { setAclMutation } from '../../../shared/api/tree.ts';
import { useSubmit } from '../../../shared/api/use-submit.ts';
import { ConsentFields, useConsent } from '../../../shared/confirmation/consent.tsx';
import { GuardFields, useGuardDraft } from '../../../shared/guard/guard-fields.tsx';
import { useOfferUndo } from '../../../shared/guard/offer-undo.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { ImpactNote } from '../../../shared/impact/impact.tsx';
import { useImpactCheck } from '../../../shared/impact/use-impact.ts';
import { escapeInvisible } from '../../../shared/path.ts';
import { aclText, PERMS } from '../../../shared/perms.ts';
import { useStore } from '../../../shared/store.ts';
import { type AclDraft, aclDrafts, setAclDraft } from '../../../shared/stores/acl-drafts.ts';
import { useWriteDisabledReason } from '../../../shared/stores/disabled-reason.ts';
import { Button } from '../../../shared/ui/controls/button.tsx';
import { Checkbox } from '../../../shared/ui/controls/field.tsx';
import { onSubmitKey } from '../../../shared/ui/keyboard/submit-key.ts';
import { FaultNote } from '../../../shared/ui/notes/fault-note.tsx';
import { dialogCss } from '../../../shared/ui/overlays/dialog.tsx';
import { useNodeTexts } from '../en.ts';
import { AclPlan } from './acl-plan.tsx';
import { AclRows } from './acl-rows.tsx';
import { AclTable } from './acl-table.tsx';
import { AuthButton } from './auth-button.tsx';
import css from './node.module.css';

/** Shows a znode's ACL and the dashboard's permissions under it. The user can edit the ACL, optionally recursively. */
export function AclTab({ node, canWrite }: { readonly node: NodeView; readonly canWrite: boolean }) {
  const t = useNodeTexts();
  const disabledReason = useWriteDisabledReason('edit', node.path);
  // Until it is changed, the ACL in the editor is not worth keeping.
  const [unchanged, setUnchanged] = useState<AclDraft>();
  const draft = useStore(aclDrafts, (all) => all.get(node.path)) ?? unchanged;
  const end = (): void => {
    setUnchanged(undefined);
    setAclDraft(node.path, null);
  };
  if (draft !== undefined) return <AclEditor node={node} draft={draft} onEnd={end} />;
  const edit = (): void => setUnchanged({ acl: node.acl, base: node.stat, isRecursive: false });
  const mayEdit = canWrite && node.aclFault === null && !lacksHashes(node);
  return (
    <>
      <AclTable node={node} />
      <div className={css.sheet}>
        <Identities node={node} />
        {lacksHashes(node) ? <p className="caution">{t('acl.masked')}</p> : null}
        <div className={`row ${css.actions}`}>
          <AuthButton acl={node.acl} />
          <Button disabledReason={disabledReason} disabled={!mayEdit} onClick={edit}>
            {t('acl.edit')}
          </Button>
        </div>
      </div>
    </>
  );
}

/** Shows the identities of the dashboard and their permissions. */
export function Identities({ node: { path, acl } }: { readonly node: Pick<NodeView, 'path' | 'acl'> }) {
  const t = useTranslate();
  const tNode = useNodeTexts();
  const { data } = useQuery(identityQuery(path, acl));
  if (data === undefined) return null;
  const { perms = 0 } = data;
  const may = PERMS.filter(({ bit }) => (perms & bit) !== 0).map(({ key }) => tNode(key));
  const who = data.identities?.map(({ scheme, id }) => `${scheme}:${id}`).join(', ');
  return (
    <p className="soft" data-testid="acl-mine">
      {data.perms === undefined
        ? null
        : may.length === 0
          ? tNode('acl.mineNothing')
          : tNode('acl.mine', { may: may.join(t('between.items')) })}
      {t('between.sentences')}
      {who === undefined ? '' : tNode('acl.who', { who })}
    </p>
  );
}

function showWhole(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: 'nearest' });
}

interface AclEditorProps {
  readonly node: NodeView;
  readonly draft: AclDraft;
  readonly onEnd: () => void;
}

function AclEditor({ node, draft, onEnd }: AclEditorProps) {
  const { acl, base: seen, isRecursive: isBelow } = draft;
  const tCommon = useTranslate();
  const t = useNodeTexts();
  const offerUndo = useOfferUndo();
  const guard = useGuardDraft(node.path);
  const impact = useImpactCheck(isBelow ? [] : [node.path], 'acl');
  /** The znode as another client has left it, until the user has chosen between the two ACLs. */
  const [theirs, setTheirs] = useState<NodeView | null>(null);
  const { submit, isPending, fault, reset } = useSubmit(setAclMutation);
  const consent = useConsent([fault?.confirmations, impact.confirmations], {
    path: node.path,
    version: aclText(acl),
  });
  const [isPreviewed, setPreviewed] = useState(false);
  const path = escapeInvisible(node.path);
  const update = (fields: Partial<AclDraft>): void => setAclDraft(node.path, { ...draft, ...fields });
  const change = (next: AclView[]): void => {
    reset();
    update({ acl: next });
  };
  const send = async (): Promise<boolean> => {
    const body = {
      path: node.path,
      acl: [...acl],
      guard: { ...guard.guard, ...consent.guard },
    };
    return submit(
      { ...body, aversion: seen.aversion, czxid: seen.czxid },
      {
        onSuccess: ({ undo }) => {
          offerUndo(t('acl.done', { path }), undo, guard.guard);
          onEnd();
        },
        onError: ({ current }) => setTheirs(current ?? null),
      },
    );
  };
  const keepMine = ({ stat }: NodeView): void => {
    update({ base: stat });
    setTheirs(null);
    reset();
  };
  const isWhole = acl.length > 0 && acl.every(({ scheme, id }) => id !== '' || scheme === 'auth');
  // Save appears where Edit ACL was, so a double click must find nothing to save.
  const isChanged = aclText(acl) !== aclText(node.acl);
  const isReady =
    isChanged && isWhole && theirs === null && guard.isReady && !impact.isPending && consent.isGiven;
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: handles a key of all its fields.
    <div
      className={`${css.editor} ${css.aclEditor}`}
      data-testid="acl-editor"
      data-own-save
      onKeyDown={onSubmitKey}
    >
      <p className="soft">{t('acl.note')}</p>
      <AclRows acl={acl} onChange={change} />
      {node.stat.numChildren > 0 ? (
        <Checkbox className="check" checked={isBelow} onCheck={(isRecursive) => update({ isRecursive })}>
          {t('acl.below')}
        </Checkbox>
      ) : null}
      <p className={`mono ${dialogCss.op}`}>
        {isBelow
          ? t('acl.opBelow', { path, acl: aclText(acl) })
          : t('acl.op', { path, acl: aclText(acl), version: seen.aversion })}
      </p>
      <ImpactNote check={impact} />
      {isBelow ? null : <GuardFields draft={guard} />}
      <FaultNote fault={fault} />
      {theirs === null ? null : (
        <div data-testid="acl-conflict" ref={showWhole}>
          <p className="caution">{t('acl.theirs', { version: theirs.stat.aversion })}</p>
          <AclTable node={theirs} />
          <div className={`row ${css.actions}`}>
            <Button onClick={() => keepMine(theirs)}>{t('acl.keepMine')}</Button>
            <Button onClick={onEnd}>{t('acl.keepTheirs')}</Button>
          </div>
        </div>
      )}
      <ConsentFields consent={consent} />
      <div className={`row ${css.actions} ${css.pinned}`}>
        <AuthButton acl={acl} />
        <Button disabled={isPending} onClick={onEnd}>
          {tCommon('action.cancel')}
        </Button>
        {isBelow ? (
          <Button variant="primary" data-saves disabled={!isWhole} onClick={() => setPreviewed(true)}>
            {t('acl.preview')}
          </Button>
        ) : (
          <Button variant="primary" data-saves disabled={!isReady} onClick={() => void send()}>
            {t('editor.send')}
          </Button>
        )}
      </div>
      {isPreviewed ? (
        <AclPlan path={node.path} acl={acl} onClose={() => setPreviewed(false)} onDone={onEnd} />
      ) : null}
    </div>
  );
}
