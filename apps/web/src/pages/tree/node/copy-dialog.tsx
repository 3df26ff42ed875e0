import { useEffect, useState } from 'react';
import { copyTreeMutation, planCopy } from '../../../shared/api/jobs.ts';
import { ImpactNote } from '../../../shared/impact/impact.tsx';
import { useJobTexts } from '../../../shared/jobs/en.ts';
import { countOf } from '../../../shared/jobs/job-labels.ts';
import { hasWrites, isPlainSingle } from '../../../shared/jobs/plan-counts.ts';
import { PlanDialog } from '../../../shared/jobs/plan-dialog.tsx';
import { isSelection, type Scope } from '../../../shared/jobs/scope.ts';
import { usePlanJob } from '../../../shared/jobs/use-plan-job.ts';
import { type Preview, TYPING_MS, usePreview } from '../../../shared/jobs/use-preview.ts';
import { displayPath, joinPath, nameOf, parentOf, shortPath } from '../../../shared/path.ts';
import { Button } from '../../../shared/ui/controls/button.tsx';
import { Field } from '../../../shared/ui/controls/field.tsx';
import { useNodeTexts } from '../en.ts';
import { CompareInstead, EnsembleChoice, useCrossEnsembleCopy } from './copy-ensembles.tsx';
import { firstEdit, nameBelow, resolvedPath, targetOf, typedNameOf, withSlash } from './typed-paths.ts';
import { UnsavedNote, useUnsavedWithin } from './unsaved-note.tsx';
import { useScopeImpact } from './use-scope-impact.ts';

const RENAMED_CHARS = 60;

export interface CopyDialogProps extends Scope {
  readonly way: 'copy' | 'move' | 'rename';
  /** Set if `path` is in another ensemble: the name of that ensemble, and the path that the copy gets here. */
  readonly foreign?: { readonly source: string; readonly target: string } | undefined;
  readonly onClose: () => void;
  readonly onDone: (target: string) => void;
}

/**
 * Copies, moves or renames a subtree or a selection. ZooKeeper has no rename, so a move or rename is a copy followed by a
 * delete.
 */
export function CopyDialog({ way, foreign, onClose, onDone, ...scope }: CopyDialogProps) {
  const t = useNodeTexts();
  const tJob = useJobTexts();
  const { path } = scope;
  const isSelected = isSelection(scope);
  const [ensemble, setEnsemble] = useState('');
  const isElsewhere = ensemble !== '';
  const [edited, setEdited] = useState(foreign?.target);
  const typed = edited ?? (isSelected ? withSlash(path) : suggestion(way, path, isElsewhere));
  const name = nameBelow(parentOf(path), typed);
  const target =
    way === 'rename'
      ? joinPath(parentOf(path), name)
      : isSelected
        ? resolvedPath(path, typed)
        : targetOf(path, typed);
  const kind = way === 'copy' ? 'copy' : 'move';
  const source = foreign && { ensemble: foreign.source };
  const request = { kind, path, target, ...source } as const;
  const { places, open } = useCrossEnsembleCopy(foreign?.source ?? '', path, ensemble, target);
  const impact = useScopeImpact(kind === 'move' ? scope : null);
  const isPath = way === 'rename' ? /^[^/]+$/.test(name) : typed !== '';
  const isValid = isPath && (target !== path || isElsewhere || foreign !== undefined);
  const preview = usePreview(planCopy, isValid && !isElsewhere ? { ...scope, ...request } : null, TYPING_MS);
  const copying = usePlanJob(preview, copyTreeMutation, {
    paths: kind === 'move' ? [target, path] : [target],
    impact,
    doneText(job) {
      if (job.isSubset) return tJob(`done.${kind}`, places);
      return t(`${way}.done`, { ...places, name: shortPath(displayPath(name), RENAMED_CHARS) });
    },
    onDone: () => onDone(target),
  });
  const { plan } = copying.preview;
  // A move that cannot copy everything would delete nothing, and leave a partial copy.
  const isBlocked = kind === 'move' && countOf(plan, 'failed') > 0;
  const unsaved = useUnsavedWithin(kind === 'move' ? scope : null);
  const isConfirmed = unsaved.length === 0 && !isBlocked;
  const send = (): void => {
    if (isElsewhere && isValid) open();
    else if (isConfirmed && hasWrites(plan)) copying.start(request);
  };
  const early = useEarlyEnter(preview, send);
  const type = (text: string): void => {
    early.forget();
    setEdited(edited === undefined && way !== 'rename' ? firstEdit(typed, text) : text);
  };
  const isTaken = preview.fault?.code === 'NODEEXISTS';
  const mayMeanParent =
    way !== 'rename' && path !== '/' && nameOf(target) !== nameOf(path) && target !== parentOf(path);
  const form = (
    <>
      <Field
        label={isSelected ? tJob('copy.folder') : t(`${way}.target`)}
        value={typed}
        autoFocus
        onText={type}
        onFocus={({ target: field }) => {
          // Select the last name, so that typing replaces it.
          if (edited === undefined)
            field.setSelectionRange(way === 'rename' ? 0 : typed.lastIndexOf('/') + 1, typed.length);
        }}
      />
      {way === 'copy' && !foreign && !isSelected && !scope.marks?.some(({ isTicked }) => !isTicked) ? (
        <EnsembleChoice value={ensemble} onChoose={setEnsemble} />
      ) : null}
      {way === 'copy' && !isSelected ? (
        <p className="soft">{t(isElsewhere ? 'copy.there' : path === '/' ? 'copy.whole' : 'copy.note')}</p>
      ) : null}
      {scope.paths?.some((each) => parentOf(each) !== path) ? (
        <p className="soft">{tJob('copy.keepsFolders', places)}</p>
      ) : null}
      {isPath || typed === '' ? null : <p role="status">{t('copy.badName')}</p>}
      {unsaved.length > 0 && <UnsavedNote paths={unsaved} onClose={onClose} />}
      <ImpactNote check={impact} />
    </>
  );
  const title = tJob(way === 'rename' ? 'title.rename' : isSelected ? `subset.${way}` : `kind.${way}`, {
    path: places.path,
    target: isValid ? places.target : '…',
  });
  return (
    <PlanDialog
      title={title}
      isWide={way !== 'rename'}
      of={copying}
      form={form}
      onEnter={early.enter}
      summary={way === 'rename' && plan !== undefined && isPlainSingle(preview.job ?? plan) ? false : null}
      actions={
        isElsewhere ? (
          <Button variant="primary" disabled={!isValid} onClick={send}>
            {t('copy.continue')}
          </Button>
        ) : null
      }
      action={isElsewhere ? null : t(`${way}.submit`)}
      isConfirmed={isConfirmed}
      onStart={send}
      onClose={onClose}
    >
      {isTaken && mayMeanParent ? (
        <div>
          <Button onClick={() => type(joinPath(target, nameOf(path)))}>{t('copy.below')}</Button>
        </div>
      ) : null}
      {isTaken && kind === 'copy' ? <CompareInstead path={target} other={path} {...source} /> : null}
      {isBlocked ? <p className="caution">{t('move.blocked')}</p> : null}
    </PlanDialog>
  );
}

function suggestion(way: CopyDialogProps['way'], path: string, isElsewhere: boolean): string {
  if (way === 'rename') return typedNameOf(nameOf(path));
  if (way === 'move' || isElsewhere) return path;
  return path === '/' ? '/copy' : `${path}-copy`;
}

/** Lets Enter count before the preview is ready, if the plan then holds nothing beyond the operation that was shown. */
function useEarlyEnter({ isPending, plan, flush }: Preview, send: () => void) {
  const [isEntered, setEntered] = useState(false);
  useEffect(() => {
    if (!isEntered || isPending) return;
    setEntered(false);
    if (plan !== undefined && isPlainSingle(plan)) send();
  });
  const enter = (): void => {
    flush();
    if (isPending) setEntered(true);
    else send();
  };
  return { enter, forget: () => setEntered(false) };
}
