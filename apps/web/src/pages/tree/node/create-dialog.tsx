import { type AclView, CREATE_KINDS, type CreateKind } from '@vivarium/contract';
import { useState } from 'react';
import { createNodeMutation } from '../../../shared/api/tree.ts';
import { useSubmit } from '../../../shared/api/use-submit.ts';
import { GuardFields, useGuardDraft } from '../../../shared/guard/guard-fields.tsx';
import { useOfferUndo } from '../../../shared/guard/offer-undo.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { joinPath, visible } from '../../../shared/path.ts';
import { ALL_PERMS, aclText } from '../../../shared/perms.ts';
import { Button } from '../../../shared/ui/button.tsx';
import { dialogCss as css, Dialog, DialogActions } from '../../../shared/ui/dialog.tsx';
import { FaultNote } from '../../../shared/ui/fault-note.tsx';
import { Field, Select } from '../../../shared/ui/field.tsx';
import { Form } from '../../../shared/ui/form.tsx';
import { base64OfBytes, bytesOfText } from '../../../shared/wire/bytes.ts';
import { useNodeTexts } from '../en.ts';
import { AclRows } from './acl-rows.tsx';
import { nameBelow } from './typed-paths.ts';
import { useValueTexts } from './value/en.ts';
import { LoadButton, type LoadedFile } from './value/files.tsx';

export interface CreateDialogProps {
  readonly parent: string;
  /** Initial name. */
  readonly name: string;
  readonly onClose: () => void;
  readonly onMade: (path: string) => void;
}

const isTtl = (kind: CreateKind): boolean => kind === 'ttl' || kind === 'ttl-sequential';
const isSequential = (kind: CreateKind): boolean => kind.endsWith('sequential');
const TTL_MS_MAX = 1_099_511_627_775;
const ANYONE: readonly AclView[] = [{ scheme: 'world', id: 'anyone', perms: ALL_PERMS }];

interface Unsent {
  readonly parent: string;
  readonly name: string;
  readonly kind: CreateKind;
  readonly data: string | LoadedFile;
}

/**
 * The user's input if the dialog was last closed without creating the node. The input is restored when the dialog opens
 * again for the same parent.
 */
let unsent: Unsent | null = null;

/** Creates a node of any of the seven kinds. Shows the exact operation before it is sent. */
export function CreateDialog({ parent, name: proposed, onClose, onMade }: CreateDialogProps) {
  const t = useTranslate();
  const nt = useNodeTexts();
  const offerUndo = useOfferUndo();
  const [kept] = useState(() => (unsent?.parent === parent && proposed === '' ? unsent : null));
  const [typed, setName] = useState(kept?.name ?? proposed);
  const [kind, setKind] = useState<CreateKind>(kept?.kind ?? 'persistent');
  const [data, setData] = useState(kept?.data ?? '');
  const [ttlMs, setTtlMs] = useState(60_000);
  const [acl, setAcl] = useState<readonly AclView[] | null>(null);
  const { submit: create, isPending, fault } = useSubmit(createNodeMutation);
  const below = nameBelow(parent, typed);
  // As in zkCli, `queue/` gives a sequential child of `queue` whose name is only its number.
  const name = isSequential(kind) && below !== '' && typed.endsWith('/') ? `${below}/` : below;
  const path = joinPath(parent, name);
  const guard = useGuardDraft(path);
  const isTtlWrong = isTtl(kind) && !(Number.isInteger(ttlMs) && ttlMs >= 1 && ttlMs <= TTL_MS_MAX);
  const complaint = name === '' && !isSequential(kind) ? nt('create.needsName') : null;
  const isReady = complaint === null && !isPending && !isTtlWrong && guard.isReady && acl?.length !== 0;
  const submit = (): void => {
    if (!isReady) return;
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
          unsent = null;
          offerUndo(nt('create.made', { path: visible(made.path) }), made.undo, guard.guard);
          onMade(made.path);
        },
      },
    );
  };
  const close = () => {
    unsent = { parent, name: typed, kind, data };
    onClose();
  };
  return (
    <Dialog title={nt('create.title')} onClose={close}>
      <Form className={css.form} onSubmit={submit}>
        <p className={`mono ${css.note}`}>{nt('create.under', { path: visible(parent) })}</p>
        <div className={css.pair}>
          <Field label={nt('create.name')} value={typed} autoFocus autoCapitalize="off" onText={setName} />
          <Select label={nt('create.kind')} value={kind} onChoose={(chosen) => setKind(chosen as CreateKind)}>
            {CREATE_KINDS.map((value) => (
              <option key={value} value={value}>
                {t(`kind.${value}`)}
              </option>
            ))}
          </Select>
        </div>
        {isTtl(kind) ? (
          <Field
            label={nt('create.ttl')}
            type="number"
            min={1}
            max={TTL_MS_MAX}
            value={Number.isNaN(ttlMs) ? '' : ttlMs}
            onText={(text) => setTtlMs(Number.parseFloat(text))}
          />
        ) : null}
        <DataField {...{ path, data }} onData={setData} />
        {acl === null ? (
          <div>
            <Button onClick={() => setAcl(ANYONE)}>{nt('create.acl')}</Button>
          </div>
        ) : (
          <AclRows acl={acl} onChange={setAcl} />
        )}
        {kind.startsWith('ephemeral') ? <p className={css.note}>{nt('create.ownEphemeral')}</p> : null}
        {name.includes('/') && complaint === null ? <p className={css.note}>{nt('create.parents')}</p> : null}
        {/(^|\/)\s|\s($|\/)/.test(name) ? <p role="status">{nt('create.blank')}</p> : null}
        <p className={`mono ${css.op}`}>{operation(path, kind, ttlMs, acl)}</p>
        <GuardFields draft={guard} />
        {complaint !== null && typed !== '' ? <p className={css.note}>{complaint}</p> : null}
        <FaultNote fault={fault} />
        <DialogActions onCancel={close}>
          <Button type="submit" look="primary" disabled={!isReady}>
            {nt('create.submit')}
          </Button>
        </DialogActions>
      </Form>
    </Dialog>
  );
}

interface DataFieldProps {
  readonly path: string;
  readonly data: string | LoadedFile;
  readonly onData: (data: string | LoadedFile) => void;
}

/** The data of the new node: typed text, or the bytes of a file. */
function DataField({ path, data, onData }: DataFieldProps) {
  const nt = useNodeTexts();
  const vt = useValueTexts();
  const [refusal, onRefuse] = useState<string | null>(null);
  const onFile = (file: LoadedFile): void => {
    onRefuse(null);
    onData(file);
  };
  return (
    <div>
      {typeof data === 'string' ? (
        <label className="field">
          <span className="label">{nt('create.data')}</span>
          <textarea
            className="mono"
            value={data}
            spellCheck={false}
            onChange={(event) => onData(event.target.value)}
          />
        </label>
      ) : (
        <p>{vt('file.chosen', { name: visible(data.name), size: data.bytes.length })}</p>
      )}
      <LoadButton
        {...{ path, onFile, onRefuse }}
        block={typeof data === 'string' && data !== '' ? vt('file.typed') : null}
      />
      {typeof data === 'string' ? null : (
        <Button look="quiet" onClick={() => onData('')}>
          {vt('file.remove')}
        </Button>
      )}
      {refusal === null ? null : <p role="alert">{refusal}</p>}
    </div>
  );
}

/** The operation in the syntax of zkCli.sh. */
function operation(path: string, kind: CreateKind, ttlMs: number, acl: readonly AclView[] | null): string {
  const flags = [
    ...(isSequential(kind) ? ['-s'] : []),
    ...(kind.startsWith('ephemeral') ? ['-e'] : []),
    ...(kind === 'container' ? ['-c'] : []),
    ...(isTtl(kind) ? [`-t ${ttlMs}`] : []),
  ];
  return ['create', ...flags, visible(path), ...(acl === null ? [] : [aclText(acl)])].join(' ');
}
