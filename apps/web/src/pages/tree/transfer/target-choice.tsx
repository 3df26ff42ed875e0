import { isFolderFormat, type UploadResult } from '@vivarium/contract';
import { escapeInvisible, joinPath, nameOf, parentOf } from '../../../shared/path.ts';
import { useTransferTexts } from '../../../shared/transfer/en.ts';
import { Button } from '../../../shared/ui/controls/button.tsx';
import css from './transfer.module.css';

/** Returns where a file goes that is imported at `clicked`; null if it names other paths, so that the user must choose. */
export function obviousTarget({ root, isRelative, format }: UploadResult, clicked: string): string | null {
  if (isRelative) return clicked;
  if (isFolderFormat(format)) return nameOf(clicked) === nameOf(root) ? clicked : null;
  return [root, parentOf(root), '/'].includes(clicked) ? root : null;
}

interface TargetChoiceProps {
  readonly upload: UploadResult;
  readonly clicked: string;
  readonly onChoose: (target: string) => void;
}

/** Asks where the export of another subtree goes, or the files of a folder. */
export function TargetChoice({ upload: { root, format }, clicked, onChoose }: TargetChoiceProps) {
  const t = useTransferTexts();
  const isFiles = isFolderFormat(format);
  const option = (kind: 'into' | 'below' | 'source', path: string) => (
    <Button onClick={() => onChoose(path)}>{t(`target.${kind}`, { path: escapeInvisible(path) })}</Button>
  );
  return (
    <fieldset className={`field ${css.targets}`}>
      <legend>{t(isFiles ? 'target.askFiles' : 'target.ask')}</legend>
      {option('into', clicked)}
      {root === '/' ? null : option('below', joinPath(clicked, nameOf(root)))}
      {isFiles ? null : option('source', root)}
    </fieldset>
  );
}
