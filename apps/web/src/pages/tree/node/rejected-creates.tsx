import type { Fault } from '@vivarium/contract';
import { useFaultText } from '../../../shared/i18n/language.ts';
import { escapeInvisible } from '../../../shared/path.ts';
import { Button } from '../../../shared/ui/controls/button.tsx';
import { useNodeTexts } from '../en.ts';
import type { LoadedFile } from './value/files.tsx';

export interface RejectedCreate {
  readonly typed: string;
  readonly data: string | LoadedFile;
  /** Null for input that was set aside to edit a rejected znode. */
  readonly fault: Fault | null;
}

interface RejectedCreatesProps {
  readonly all: readonly RejectedCreate[];
  /** The input in the form, which takes the place of the entry that is edited. */
  readonly current: RejectedCreate | null;
  readonly onChange: (all: readonly RejectedCreate[]) => void;
  readonly onEdit: (entry: RejectedCreate) => void;
}

/** Keeps the name and data of each znode that was rejected while the user was already typing the next one. */
export function RejectedCreates({ all, current, onChange, onEdit }: RejectedCreatesProps) {
  const t = useNodeTexts();
  const faultText = useFaultText();
  const edit = (entry: RejectedCreate): void => {
    onChange(all.flatMap((each) => (each === entry ? (current ?? []) : each)));
    onEdit(entry);
  };
  return all.map((entry, index) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: two entries can have the same name, and a row has no state.
    <div key={index} className="field" role="alert">
      <p className="caution">
        {t('create.rejected', { name: escapeInvisible(entry.typed) })}{' '}
        {entry.fault && faultText(entry.fault).meaning}
      </p>
      <div className="row">
        {' '}
        <Button onClick={() => edit(entry)}>{t('create.editRejected')}</Button>
        <Button variant="quiet" onClick={() => onChange(all.filter((each) => each !== entry))}>
          {t('create.dropRejected')}
        </Button>
      </div>
    </div>
  ));
}
