import { IMPORT_NOTES, type UploadResult } from '@vivarium/contract';
import { useState } from 'react';
import { importMutation, planImportMutation, uploadMutation } from '../../../shared/api/transfer.ts';
import { useSubmit } from '../../../shared/api/use-submit.ts';
import { GuardFields, useGuardDraft } from '../../../shared/guard/guard-fields.tsx';
import { useOfferUndo } from '../../../shared/guard/offer-undo.ts';
import { formatBytes } from '../../../shared/i18n/format.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { useJobTexts } from '../../../shared/jobs/en.ts';
import { ItemList } from '../../../shared/jobs/item-list.tsx';
import { JobProgress } from '../../../shared/jobs/job-progress.tsx';
import { countOf } from '../../../shared/jobs/job-words.ts';
import { useJobEnd, useJobItems, useJobSubmit } from '../../../shared/jobs/use-job.ts';
import { visible } from '../../../shared/path.ts';
import { useTransferTexts } from '../../../shared/transfer/en.ts';
import { fileFaultText, findingText, formatName } from '../../../shared/transfer/finding-text.ts';
import { Button } from '../../../shared/ui/button.tsx';
import { dialogCss as css, Dialog } from '../../../shared/ui/dialog.tsx';
import { FaultNote } from '../../../shared/ui/fault-note.tsx';
import { Field } from '../../../shared/ui/field.tsx';
import own from './transfer.module.css';

const NOTES: readonly string[] = IMPORT_NOTES;

export interface ImportDialogProps {
  /** Default import target for files whose paths are relative (plain JSON or YAML). */
  readonly path: string;
  readonly onClose: () => void;
}

/** Imports a file. Shows a plan first; nothing is written before the user has seen it. */
export function ImportDialog({ path, onClose }: ImportDialogProps) {
  const t = useTransferTexts();
  const tt = useTranslate();
  const jt = useJobTexts();
  const offerUndo = useOfferUndo();
  const [file, setFile] = useState<File | null>(null);
  const [share, setShare] = useState<number | null>(null);
  const [target, setTarget] = useState<string | null>(null);
  const [overwrite, setOverwrite] = useState(false);
  const uploading = useSubmit(uploadMutation);
  const planning = useJobSubmit(planImportMutation);
  const importing = useJobSubmit(importMutation);
  const sent = uploading.data ?? null;
  const plan = planning.job;
  const { job } = importing;
  const fault = uploading.fault ?? planning.fault ?? importing.fault;
  const items = useJobItems(job === undefined ? plan : job);
  const guard = useGuardDraft(plan?.target ?? target ?? path);
  useJobEnd(job, (ended) => {
    if (ended.state === 'done') offerUndo(t('import.done', { n: written(ended) }), ended.undo, guard.guard);
  });
  const makePlan = ({ upload, root, format }: UploadResult): Promise<boolean> => {
    // Paths in plain JSON or YAML are relative. By default, import them below the dialog's znode, `path`.
    const isRelative = root === '/' && ['json', 'yaml'].includes(format ?? '');
    return planning.submit({ upload, target: target ?? (isRelative ? path : root) });
  };
  const compare = async (): Promise<void> => {
    if (file === null) return;
    planning.reset();
    importing.reset();
    setShare(0);
    await (sent === null
      ? uploading.submit({ file, onProgress: setShare }, { onSuccess: makePlan })
      : makePlan(sent));
    setShare(null);
  };
  const fileFault = fault === null ? null : fileFaultText(fault, t);
  const changes = countOf(plan, 'change');
  const writes = countOf(plan, 'create') + (overwrite ? changes : 0);
  const counters = countOf(plan, 'countersDue');
  const isPlanned = plan?.state === 'done' && job === undefined;
  return (
    <Dialog title={t('import.title')} onClose={onClose}>
      <p className={css.note}>{t('import.note')}</p>
      {plan === undefined ? (
        <>
          <label className={css.field}>
            <span className="label">{t('import.file')}</span>
            {/* Replaces the browser's file button, whose text is in the browser's language. */}
            <span className={own.file}>
              <span className={own.choose}>{t('import.choose')}</span>
              <span className={own.fileName}>
                {file === null ? t('import.noFile') : `${visible(file.name)} · ${formatBytes(file.size, tt)}`}
              </span>
            </span>
            <input
              type="file"
              className="unseen"
              accept=".jsonl,.ndjson,.json,.yaml,.yml,.txt,.properties,.gz"
              onChange={(event) => {
                setFile(event.target.files?.[0] ?? null);
                uploading.reset();
              }}
            />
          </label>
          <Field
            className={css.field}
            label={t('import.target')}
            value={target ?? ''}
            placeholder={sent === null ? t('import.asInFile') : visible(sent.root)}
            onText={(text) => setTarget(text === '' ? null : text)}
          />
        </>
      ) : null}
      {sent === null ? null : (
        <>
          <p data-testid="upload">
            {t('import.holds', { n: sent.nodes, root: visible(sent.root), format: formatName(sent.format) })}{' '}
            {sent.whole ? '' : t('import.cut')}
          </p>
          <UploadNotes upload={sent} />
        </>
      )}
      {job !== undefined ? <JobProgress job={job} /> : plan === undefined ? null : <JobProgress job={plan} />}
      {plan === undefined || items.length === 0 ? null : (
        <div className={own.items}>
          <ItemList job={job ?? plan} items={items} />
        </div>
      )}
      {isPlanned && changes > 0 ? (
        <label className={own.check}>
          <input
            type="checkbox"
            checked={overwrite}
            onChange={(event) => setOverwrite(event.target.checked)}
          />
          {t('import.overwrite')}
        </label>
      ) : null}
      {isPlanned && writes + changes + counters + countOf(plan, 'failed') === 0 ? (
        <p>{t('import.nothing')}</p>
      ) : null}
      {isPlanned ? <GuardFields draft={guard} /> : null}
      {fault === null ? null : <FaultNote fault={fault} />}
      {fileFault === null ? null : <p className={css.note}>{fileFault}</p>}
      <div className={css.actions}>
        <Button onClick={onClose}>{t('close')}</Button>
        {plan === undefined ? (
          <Button look="primary" disabled={file === null || share !== null} onClick={() => void compare()}>
            {share === null ? t('import.send') : t('import.sending', { percent: Math.round(100 * share) })}
          </Button>
        ) : job === undefined ? (
          <>
            <Button onClick={planning.reset}>{t('import.another')}</Button>
            <Button
              look="primary"
              disabled={!isPlanned || writes + counters === 0 || !guard.isReady}
              onClick={() => void importing.submit({ plan: plan.id, overwrite, guard: guard.guard })}
            >
              {writes === 0 && counters > 0
                ? jt('counters.start', { n: counters })
                : t('import.start', { n: writes })}
            </Button>
          </>
        ) : null}
      </div>
    </Dialog>
  );
}

/** Lists what the import ignores or changes. */
function UploadNotes({ upload: { findings = [] } }: { readonly upload: UploadResult }) {
  const t = useTransferTexts();
  const notes = findings.filter(({ code }) => NOTES.includes(code));
  if (notes.length === 0) return null;
  return (
    <ul className={`${css.note} ${own.notes}`}>
      {notes.map((note) => (
        <li key={`${note.code} ${note.about}`}>{findingText(note, t)}</li>
      ))}
    </ul>
  );
}

function written(job: Parameters<typeof countOf>[0]): number {
  return countOf(job, 'created') + countOf(job, 'changed');
}
