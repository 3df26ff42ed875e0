import { type ImportPlanBody, isFolderFormat, type UploadResult } from '@vivarium/contract';
import { type ReactNode, useState } from 'react';
import { escapeInvisible } from '../../../shared/path.ts';
import { useTransferTexts } from '../../../shared/transfer/en.ts';
import { Checkbox } from '../../../shared/ui/controls/field.tsx';

interface PruneOption {
  /** The fields for the plan's request. */
  readonly fields: Pick<ImportPlanBody, 'prune' | 'confirmRoot'>;
  readonly option: ReactNode;
}

/** Offers to delete what an upload lacks. The choice holds for one upload and one target. */
export function usePruneOption(upload: UploadResult | undefined, target: string | null): PruneOption {
  const t = useTransferTexts();
  const subject = JSON.stringify([upload?.upload, target]);
  const [chosenFor, setChosenFor] = useState<string | null>(null);
  const [confirmedFor, setConfirmedFor] = useState<string | null>(null);
  if (upload === undefined || target === null || target === '/') return { fields: {}, option: null };
  const keepsPaths = !isFolderFormat(upload.format) && upload.root === target;
  const guessed = keepsPaths ? undefined : upload.guessedRoot;
  const [isChosen, isConfirmed] = [chosenFor === subject, confirmedFor === subject];
  const option = (
    <>
      <Checkbox className="check" checked={isChosen} onCheck={(isOn) => setChosenFor(isOn ? subject : null)}>
        {t('import.prune')}
      </Checkbox>
      {isChosen && guessed !== undefined ? (
        <Checkbox
          className="check"
          checked={isConfirmed}
          onCheck={(isOn) => setConfirmedFor(isOn ? subject : null)}
        >
          {t('import.confirmRoot', { root: escapeInvisible(guessed), target: escapeInvisible(target) })}
        </Checkbox>
      ) : null}
    </>
  );
  if (!isChosen) return { fields: {}, option };
  if (guessed === undefined) return { fields: { prune: true }, option };
  return { fields: isConfirmed ? { prune: true, confirmRoot: guessed } : {}, option };
}
