import {
  type AclView,
  IMPORT_NOTES,
  type ImportFormat,
  isFolderFormat,
  type UploadResult,
} from '@vivarium/contract';
import { useRef, useState } from 'react';
import { importMutation, planImport, type UploadFormat } from '../../../shared/api/transfer.ts';
import { useDiscardQuestion } from '../../../shared/guard/use-discard-question.tsx';
import { useJobTexts } from '../../../shared/jobs/en.ts';
import { countOf, writesOf } from '../../../shared/jobs/job-labels.ts';
import { isAllSame } from '../../../shared/jobs/plan-counts.ts';
import { PlanDialog } from '../../../shared/jobs/plan-dialog.tsx';
import { titlePath } from '../../../shared/jobs/scope.ts';
import { usePlanJob } from '../../../shared/jobs/use-plan-job.ts';
import { TYPING_MS, usePreview } from '../../../shared/jobs/use-preview.ts';
import { escapeInvisible } from '../../../shared/path.ts';
import { useTransferTexts } from '../../../shared/transfer/en.ts';
import { fileFaultText, findingText, formatName } from '../../../shared/transfer/finding-text.ts';
import { Button } from '../../../shared/ui/controls/button.tsx';
import { Checkbox, Field } from '../../../shared/ui/controls/field.tsx';
import { FaultNote } from '../../../shared/ui/notes/fault-note.tsx';
import { AclRows } from '../node/acl-rows.tsx';
import { resolvedPath, withSlash } from '../node/typed-paths.ts';
import { fileOfText, PASTED, PasteField } from './paste-field.tsx';
import type { PickedSource } from './picked-folder.ts';
import { ReadAs } from './read-as.tsx';
import { SourcePicker } from './source-picker.tsx';
import { obviousTarget, TargetChoice } from './target-choice.tsx';
import css from './transfer.module.css';
import { usePruneOption } from './use-prune-option.tsx';
import { useUpload } from './use-upload.ts';

const NOTES: readonly string[] = IMPORT_NOTES;
const ACL_FORMATS: readonly ImportFormat[] = ['vivarium', 'zoonavigator', 'zk-shell', 'zoocreeper'];

export interface ImportDialogProps {
  /** The znode in whose menu the user chose Import. */
  readonly path: string;
  readonly onClose: () => void;
  readonly onDone: (target: string) => void;
}

/** Imports a file, a folder or pasted text. Shows a plan first; nothing is written before the user has seen it. */
export function ImportDialog({ path, onClose, onDone }: ImportDialogProps) {
  const t = useTransferTexts();
  const tJob = useJobTexts();
  const { source, choice, share, result, fault = null, send, clear } = useUpload();
  /** Null once a file or folder is chosen instead. */
  const [text, setText] = useState<string | null>('');
  const field = useRef<HTMLTextAreaElement>(null);
  const isText = text !== null;
  /** How the user wants the text to be read. It outlasts corrections of the text, but not its replacement. */
  const textChoice = useRef<UploadFormat>(PASTED);
  const onText = (next: string, pasted: UploadFormat | null): void => {
    setText(next);
    if (pasted !== null || next === '') textChoice.current = pasted ?? PASTED;
    // Typed text waits for Preview: the server keeps only its latest uploads, which other imports may still need.
    if (pasted !== null && next.trim() !== '') void send(fileOfText(next), pasted);
    else clear();
  };
  const onPick = (next: PickedSource): void => {
    setText(null);
    void send(next, {});
  };
  const refusal = fault === 'unreadable' ? null : fault;
  const sent = result?.otherFormat === undefined ? result : undefined;
  const isFiles = isFolderFormat(sent?.format);
  const [typed, setTyped] = useState<string | null>(null);
  const obvious = (sent && obviousTarget(sent, path)) ?? null;
  const target = typed === null ? obvious : resolvedPath(path, typed.trim());
  // Files are uploaded in order to update their znodes, as with Solr's `zk upconfig`.
  const [overwrite = isFiles, setOverwrite] = useState<boolean>();
  const [usesFileAcls, setUsesFileAcls] = useState(false);
  const [acl, setAcl] = useState<AclView[]>([]);
  const hasAcls = ACL_FORMATS.some((format) => format === sent?.format);
  const acls = { keepAcls: !hasAcls || !usesFileAcls, ...(acl.length > 0 && { acl }) };
  const pruning = usePruneOption(sent, target);
  const request =
    sent === undefined || target === null
      ? null
      : { upload: sent.upload, target, ...acls, ...pruning.fields };
  const preview = usePreview(planImport, request, TYPING_MS);
  const importing = usePlanJob(preview, importMutation, {
    paths: [target ?? path],
    doneText: (job) => t('import.done', { n: writesOf(job) }),
    onDone: () => onDone(target ?? path),
  });
  const { job, isSending } = importing;
  const isSent = isSending || job?.endedAtMs === null;
  // After a job, a file can be chosen again, but text would be gone.
  const hasInput = Boolean(text?.trim()) || (job === undefined && (source !== null || typed !== null));
  const { ask, question } = useDiscardQuestion(path, hasInput && !isSent, onClose);
  const { plan } = importing.preview;
  const changes = overwrite ? countOf(plan, 'change') : 0;
  const [writes, counters] = [countOf(plan, 'create') + changes, countOf(plan, 'countersDue')];
  // A znode that counts as the same may still have another ACL in the file.
  const hasExisting = countOf(preview.plan, 'change') + countOf(plan, 'same') > 0;
  const needsAcl = acl.length > 0 || countOf(preview.plan, 'aclNeeded') > 0;
  const deletes = countOf(plan, 'delete');
  const start = (): void => importing.start({ overwrite });
  // The plan may appear just before Enter is pressed, so Enter never overwrites.
  const enter = (): void => {
    if (writes > 0 && changes + deletes === 0) start();
    else if (target === null) setTyped(withSlash(path));
    else preview.flush();
  };
  const form = (
    <>
      <div className={`row ${css.ends}`}>
        <SourcePicker source={isText ? null : source} onPick={onPick} />
        <Field
          label={t('import.target')}
          value={typed ?? withSlash(obvious ?? path)}
          placeholder={escapeInvisible(withSlash(path))}
          onText={setTyped}
        />
      </div>
      {isText ? <PasteField field={field} text={text} onText={onText} /> : null}
      {source === null ? (
        <p className="soft">{t('import.note')}</p>
      ) : (
        <ReadAs
          upload={result ?? null}
          fault={refusal}
          choice={choice}
          onChoose={(next) => {
            textChoice.current = next;
            void send(source, next);
          }}
        />
      )}
      {share === undefined ? null : (
        <p role="status">{t('import.sending', { percent: Math.round(100 * share) })}</p>
      )}
      {fault === 'unreadable' ? <p role="alert">{t('import.unreadable')}</p> : null}
      {refusal === null ? null : <FaultNote fault={refusal} cause={fileFaultText(refusal, t)} />}
      {sent && <UploadNotes upload={sent} target={target ?? path} isText={isText} />}
      {sent && target === null ? <TargetChoice upload={sent} clicked={path} onChoose={setTyped} /> : null}
      {hasExisting || hasAcls || pruning.option !== null ? (
        <div className={`row ${css.options}`}>
          {hasExisting && (
            <Checkbox className="check" checked={overwrite} onCheck={setOverwrite}>
              {t(isText ? 'import.overwriteText' : 'import.overwrite')}
            </Checkbox>
          )}
          {pruning.option}
          {hasAcls && (
            <Checkbox className={`check ${css.check}`} checked={usesFileAcls} onCheck={setUsesFileAcls}>
              {t('import.acls')}
            </Checkbox>
          )}
        </div>
      ) : null}
      {needsAcl ? (
        <>
          <p>{t('import.aclNeeded')}</p>
          <AclRows acl={acl} onChange={setAcl} />
        </>
      ) : null}
    </>
  );
  const action =
    writes === 0 && counters > 0
      ? tJob('counters.start', { n: counters })
      : t(deletes === 0 ? 'import.start' : 'import.startDeletes', { n: writes, deletes });
  const dialog = (
    <PlanDialog
      title={t('import.title', { path: titlePath(target ?? path) })}
      isWide
      of={importing}
      form={form}
      onEnter={enter}
      overwrite={overwrite}
      nothing={plan && isAllSame(plan) ? t('import.nothing') : undefined}
      action={plan === undefined ? null : action}
      // For text, this button replaces Preview, so a double click would reach it.
      isImmediate={!isText && changes + deletes + counters === 0}
      danger={countOf(preview.plan, 'delete') > 0}
      actions={
        source === null && text?.trim() ? (
          <Button
            variant="primary"
            onClick={() => {
              // The plan replaces this button.
              field.current?.focus();
              void send(fileOfText(text), textChoice.current);
            }}
          >
            {t('import.preview')}
          </Button>
        ) : null
      }
      onStart={start}
      onClose={onClose}
      // Esc waits for the response, because a failure needs the input again.
      onDismiss={isSending ? () => undefined : ask}
    />
  );
  return (
    <>
      {dialog}
      {question}
    </>
  );
}

interface UploadNotesProps {
  readonly upload: UploadResult;
  readonly target: string;
  readonly isText: boolean;
}

/** Says what a file holds, and lists what the import ignores or changes. */
function UploadNotes({ upload, target, isText }: UploadNotesProps) {
  const t = useTransferTexts();
  const { nodes, root, isRelative, format, findings = [] } = upload;
  const notes = findings.filter(({ code }) => NOTES.includes(code));
  return (
    <>
      <p data-testid="upload" hidden={isText}>
        {t(holdsKey(upload), {
          n: nodes,
          root: escapeInvisible(isRelative ? target : root),
          format: formatName(format),
        })}
      </p>
      {notes.length === 0 ? null : (
        <ul className={`soft ${css.notes}`}>
          {notes.map((note) => (
            <li key={`${note.code} ${note.about}`}>{findingText(note, t)}</li>
          ))}
        </ul>
      )}
    </>
  );
}

function holdsKey({ format, isRelative }: UploadResult): `import.holds${'' | 'Names' | 'Files'}` {
  if (isFolderFormat(format)) return 'import.holdsFiles';
  return isRelative ? 'import.holdsNames' : 'import.holds';
}
