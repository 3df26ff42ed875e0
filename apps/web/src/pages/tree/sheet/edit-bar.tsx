import { UNDO_OFFER_MS } from '@vivarium/contract';
import { commonAncestor } from '@vivarium/jute';
import { Check } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { WriteButton } from '../../../shared/guard/write-button.tsx';
import { parentOf, readable, shortPath } from '../../../shared/path.ts';
import { drafts } from '../../../shared/stores/drafts.ts';
import { noteSaving, useRowEdits } from '../../../shared/stores/row-edits.ts';
import { Button } from '../../../shared/ui/button.tsx';
import { lazyPart } from '../../../shared/ui/lazy-part.tsx';
import { LineChange } from '../../../shared/ui/line-change.tsx';
import { Part } from '../../../shared/ui/part.tsx';
import { say } from '../../../shared/ui/toast.ts';
import { ZnodeLink } from '../../../shared/ui/znode-link.tsx';
import { usePlace } from '../../../shared/url/use-place.ts';
import { useChildrenTexts } from '../children/en.ts';
import { useNodeTexts } from '../en.ts';
import { isSaveKey } from './cell-input.tsx';
import type { EditDialogProps } from './edit-dialog.tsx';
import css from './sheet.module.css';
import { EditChoice } from './value-cell.tsx';

const EditDialog = lazyPart(async () => (await import('./edit-dialog.tsx')).EditDialog);

/** Counts the edits in the rows of all tables, and saves them together. */
export function EditBar() {
  const t = useChildrenTexts();
  const nt = useNodeTexts();
  const { path: open } = usePlace();
  const edits = useRowEdits();
  const [saving, setSaving] = useState<Omit<EditDialogProps, 'onClose'> | null>(null);
  useEffect(() => (saving ? noteSaving(saving.edits) : undefined), [saving]);
  const bar = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      if (!isSaveKey(event) || event.defaultPrevented || document.querySelector('dialog[open]')) return;
      // Outside a table, Ctrl Enter belongs to the form that has the focus.
      if (event.key === 'Enter' && !document.activeElement?.closest('[data-sheet]')) return;
      event.preventDefault();
      bar.current?.querySelector<HTMLElement>('button:has(kbd)')?.click();
    };
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, []);
  const discard = (): void => {
    for (const path of edits.keys()) drafts.delete(path);
    const run = () => edits.forEach((edit, path) => void (drafts.get(path) ?? drafts.set(path, edit)));
    say(nt('editor.discarded'), { text: nt('editor.restore'), run }, UNDO_OFFER_MS);
  };
  const [first] = edits.keys();
  const conflicts = [...edits].filter(([, { theirs }]) => theirs !== undefined);
  const [conflict] = conflicts;
  const folder = first && commonAncestor([...edits.keys()].map(parentOf));
  const disabled = saving !== null || conflicts.length > 0;
  return (
    <>
      {first && folder && (
        // The bar disappears after its action, so the keys continue in the table.
        <div
          ref={bar}
          className={css.bar}
          data-testid="edits"
          onClickCapture={() =>
            document.querySelector<HTMLElement>('[data-sheet] table')?.focus({ preventScroll: true })
          }
        >
          <span role="status">
            <strong>{t('edit.count', { n: edits.size })}</strong>{' '}
            {folder === open ? null : (
              <ZnodeLink path={folder}>
                {nt('events.under', { path: shortPath(readable(folder), 40) })}
              </ZnodeLink>
            )}{' '}
            <span className="soft">
              {conflicts.length > 0
                ? t('edit.decide', { n: conflicts.length })
                : edits.size > 1 && t('edit.together')}
            </span>
          </span>
          <Button look="quiet" disabled={disabled} onClick={() => setSaving({ edits, showsPlan: true })}>
            {t('edit.review')}
          </Button>
          <Button disabled={saving !== null} onClick={discard}>
            {t('edit.discard')}
          </Button>
          <WriteButton
            icon={Check}
            look="primary"
            path={first}
            disabled={disabled}
            onWrite={() => setSaving({ edits, showsPlan: false })}
          >
            {nt(saving ? 'editor.saving' : 'editor.send')}{' '}
            <kbd aria-hidden className="unseen-on-phone">
              Ctrl S
            </kbd>
          </WriteButton>
          {conflict && (
            <p className="row">
              <span className="mono">{readable(conflict[0])}</span>
              <LineChange before={conflict[1].theirs?.text ?? '…'} after={conflict[1].text} />
              <EditChoice path={conflict[0]} edit={conflict[1]} />
            </p>
          )}
        </div>
      )}
      <Part fallback={null}>{saving && <EditDialog {...saving} onClose={() => setSaving(null)} />}</Part>
    </>
  );
}
