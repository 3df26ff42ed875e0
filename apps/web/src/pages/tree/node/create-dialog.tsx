import { useQuery } from '@tanstack/react-query';
import { CREATE_KINDS, type CreateKind } from '@vivarium/contract';
import { useId, useRef, useState } from 'react';
import { createNodeMutation, inheritedAclQuery } from '../../../shared/api/tree.ts';
import { useSubmit } from '../../../shared/api/use-submit.ts';
import { GuardFields, useGuardDraft } from '../../../shared/guard/guard-fields.tsx';
import { useOfferUndo } from '../../../shared/guard/offer-undo.ts';
import { useDiscardQuestion } from '../../../shared/guard/use-discard-question.tsx';
import { base64OfBytes, bytesOfText } from '../../../shared/http/bytes.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { SizeWarnings } from '../../../shared/large-write/size-warnings.tsx';
import { escapeInvisible, joinPath, parentOf } from '../../../shared/path.ts';
import { Button } from '../../../shared/ui/controls/button.tsx';
import { Field, Select } from '../../../shared/ui/controls/field.tsx';
import { Form } from '../../../shared/ui/controls/form.tsx';
import { FaultNote } from '../../../shared/ui/notes/fault-note.tsx';
import { StatusIcon } from '../../../shared/ui/notes/status.tsx';
import { dialogCss as css, Dialog, DialogActions } from '../../../shared/ui/overlays/dialog.tsx';
import { useNodeTexts } from '../en.ts';
import { CreateAcl } from './create-acl.tsx';
import { DataField, DataFile, DataWarning } from './create-data.tsx';
import nodeCss from './node.module.css';
import { type RejectedCreate, RejectedCreates } from './rejected-creates.tsx';
import type { Template } from './template.ts';
import { hasUrlName, nameBelow, parentFor } from './typed-paths.ts';
import { UndoWarning } from './undo-warning.tsx';
import { useSyntaxGate } from './use-syntax-gate.ts';
import type { LoadedFile } from './value/files.tsx';

export interface CreateDialogProps {
  readonly parent: string;
  /** Initial name. */
  readonly name: string;
  /** Initial data and ACL, of a znode that is created again. */
  readonly like?: Template | undefined;
  readonly onClose: () => void;
  readonly onMade: (path: string) => void;
  /** Called instead of `onMade` if the dialog stays open for another child. */
  readonly onAdded: (path: string) => void;
}

const isTtl = (kind: CreateKind): boolean => kind === 'ttl' || kind === 'ttl-sequential';
const isSequential = (kind: CreateKind): boolean => kind.endsWith('sequential');
const TTL_MS_MAX = 1_099_511_627_775;

/** Creates a node of any of the seven kinds. */
export function CreateDialog({
  parent: shown,
  name: proposed,
  like,
  onClose,
  onMade,
  onAdded,
}: CreateDialogProps) {
  const t = useTranslate();
  const tNode = useNodeTexts();
  const offerUndo = useOfferUndo();
  const [typed, setName] = useState(proposed);
  const [kind, setKind] = useState<CreateKind>('persistent');
  const [data, setData] = useState<string | LoadedFile>(like?.data ?? '');
  const [added, setAdded] = useState<string | null>(null);
  /** The name that was used last. A sequential name stays, so a stray Enter would create an empty znode. */
  const [usedName, setUsedName] = useState<string | null>(null);
  const nameId = useId();
  const latest = useRef({ typed, data });
  latest.current = { typed, data };
  /** Rejected znodes whose fields the user had already filled again. */
  const [rejected, setRejected] = useState<readonly RejectedCreate[]>([]);
  const [isSetAside, setSetAside] = useState(false);
  const [ttlMs, setTtlMs] = useState(60_000);
  const [acl, setAcl] = useState(like?.acl ?? null);
  const { submit: create, isPending, fault } = useSubmit(createNodeMutation);
  const parent = parentFor(shown, typed);
  const below = nameBelow(parent, typed);
  // As in zkCli, `queue/` gives a sequential child of `queue` whose name is only its number.
  const name =
    isSequential(kind) && below !== '' && typed.endsWith('/') && !hasUrlName(typed) ? `${below}/` : below;
  const path = joinPath(parent, name);
  const guard = useGuardDraft(path);
  const syntax = useSyntaxGate(path, data);
  const dataId = useId();
  const inherited = useQuery(inheritedAclQuery(parentOf(joinPath(parent, `${name}0`)))).data;
  const isTtlWrong = isTtl(kind) && !(Number.isInteger(ttlMs) && ttlMs >= 1 && ttlMs <= TTL_MS_MAX);
  const complaint = name === '' && !isSequential(kind) ? tNode('create.needsName') : null;
  const isRepeat = isSequential(kind) && typed === usedName && data === '';
  const isComplete =
    complaint === null && !isTtlWrong && guard.isReady && (acl ?? inherited?.acl)?.length !== 0;
  const isReady = isComplete && !isPending;
  const hasInput =
    rejected.length > 0 ||
    (typed !== '' && typed !== proposed && typed !== usedName) ||
    (data !== '' && data !== like?.data) ||
    (added === null && acl !== (like?.acl ?? null));
  const { ask, question } = useDiscardQuestion(shown, hasInput && !isPending, onClose);
  const load = (file: string | LoadedFile): void => {
    setData(file);
    if (typeof file !== 'string' && typed === '') setName(file.name);
  };
  const submit = (addsAnother: boolean): void => {
    if (isReady && (!isRepeat || addsAnother)) syntax.pass(() => send(addsAnother));
  };
  const send = (addsAnother: boolean): void => {
    setSetAside(false);
    // Do not wait for the answer, because on a slow link the next znode is typed before it arrives.
    if (addsAnother) {
      selectField(nameId);
      setData('');
    }
    void create(
      {
        path,
        data: base64OfBytes(typeof data === 'string' ? bytesOfText(data) : data.bytes),
        kind,
        ...(isTtl(kind) ? { ttlMs } : {}),
        ...(acl === null ? {} : { acl: [...acl] }),
        ...(name.includes('/') ? { parents: true } : {}),
        guard: guard.guard,
      },
      {
        onSuccess: (made) => {
          offerUndo(tNode('create.made', { path: escapeInvisible(made.path) }), made.undo, guard.guard);
          if (!addsAnother && rejected.length === 0) return onMade(made.path);
          if (!addsAnother) setData('');
          onAdded(made.path);
          setAdded(made.path);
          setUsedName(typed);
          setName((now) => (now === typed && !isSequential(kind) ? '' : now));
        },
        onError: (cause) => {
          if (!addsAnother) return;
          if (latest.current.typed === typed && latest.current.data === '') return setData(data);
          setRejected((all) => [...all, { typed, data, fault: cause }]);
          setSetAside(true);
        },
      },
    );
  };
  // Once the request has been sent, it cannot be canceled. Esc waits for it, because a failure needs the input again.
  const exit = added === null && !isPending ? { onCancel: onClose } : { onClose: ask ?? onClose };
  const dialog = (
    <Dialog title={tNode('create.title')} onClose={onClose} onDismiss={isPending ? () => undefined : ask}>
      <Form className={css.form} data-grows="true" onSubmit={() => submit(false)}>
        <p className={`mono ${css.note}`}>{tNode('create.under', { path: escapeInvisible(parent) })}</p>
        <Field
          id={nameId}
          label={tNode('create.name')}
          value={typed}
          autoFocus
          autoCapitalize="off"
          onText={setName}
        />
        <DataField id={dataId} data={data} onData={setData} />
        <DataWarning fieldId={dataId} warning={syntax.warning} isEditable={typeof data === 'string'} />
        <div className={`${css.pair} ${nodeCss.kindRow}`}>
          <Select
            label={tNode('create.kind')}
            value={kind}
            onChoose={(chosen) => setKind(chosen as CreateKind)}
          >
            {CREATE_KINDS.map((value) => (
              <option key={value} value={value}>
                {t(`kind.${value}`)}
              </option>
            ))}
          </Select>
          <DataFile {...{ path, data }} onData={load} />
        </div>
        {isTtl(kind) ? (
          <Field
            label={tNode('create.ttl')}
            type="number"
            min={1}
            max={TTL_MS_MAX}
            value={Number.isNaN(ttlMs) ? '' : ttlMs}
            onText={(text) => setTtlMs(Number.parseFloat(text))}
          />
        ) : null}
        <CreateAcl acl={acl} inherited={inherited} onChange={setAcl} />
        {kind.startsWith('ephemeral') ? <p className={css.note}>{tNode('create.ownEphemeral')}</p> : null}
        {name.includes('/') && complaint === null ? (
          <p className={css.note}>{tNode('create.parents')}</p>
        ) : null}
        {/(^|\/)\s|\s($|\/)/.test(name) ? <p role="status">{tNode('create.blank')}</p> : null}
        {hasUrlName(typed) ? <p className={css.note}>{tNode('create.url')}</p> : null}
        {added !== null && (typed === '' || isRepeat) ? (
          <p role="status" className={css.paths}>
            <StatusIcon level="ok" /> {tNode('create.made', { path: escapeInvisible(added) })}
          </p>
        ) : null}
        <SizeWarnings
          op="create"
          path={path}
          bytes={(typeof data === 'string' ? bytesOfText(data) : data.bytes).length}
        />
        {name.includes('/') ? null : <UndoWarning op="create" path={joinPath(parent, 'child')} />}
        <GuardFields draft={guard} />
        {complaint !== null && typed !== '' ? <p className={css.note}>{complaint}</p> : null}
        {isRepeat ? <p className={css.note}>{tNode('create.repeat')}</p> : null}
        <FaultNote fault={isSetAside ? null : fault} />
        <RejectedCreates
          all={rejected}
          current={typed === '' && data === '' ? null : { typed, data, fault: null }}
          onChange={setRejected}
          onEdit={(entry) => {
            setName(entry.typed);
            setData(entry.data);
            selectField(nameId);
          }}
        />
        <DialogActions {...exit}>
          <Button
            data-again
            title="Ctrl+Shift+Enter"
            disabled={!isReady}
            onClick={({ detail }) => detail < 2 && submit(true)}
          >
            {tNode('create.another')}
          </Button>
          <Button
            type="submit"
            variant="primary"
            title="Ctrl+Enter"
            disabled={!isReady || isRepeat}
            // A double click must not pass the warning that its first click shows.
            onClick={(event) => event.detail > 1 && event.preventDefault()}
          >
            {tNode(syntax.warning === null ? 'create.submit' : 'create.anyway')}
          </Button>
        </DialogActions>
      </Form>
    </Dialog>
  );
  return (
    <>
      {dialog}
      {question}
    </>
  );
}

function selectField(id: string): void {
  const field = document.getElementById(id);
  field?.focus();
  if (field instanceof HTMLInputElement) field.select();
}
