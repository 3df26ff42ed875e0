import type { UploadResult } from '@vivarium/contract';
import { joinPath, nameOf, parentOf, visible } from '../../../shared/path.ts';
import { useTransferTexts } from '../../../shared/transfer/en.ts';
import { Button } from '../../../shared/ui/button.tsx';
import css from './transfer.module.css';

/** Returns where a file goes that is imported at `clicked`; null if it names other paths, so that the user must choose. */
export function obviousTarget({ root, isRelative }: UploadResult, clicked: string): string | null {
  if (isRelative) return clicked;
  return [root, parentOf(root), '/'].includes(clicked) ? root : null;
}

interface TargetChoiceProps {
  /** The top path in the file. */
  readonly root: string;
  readonly clicked: string;
  readonly onChoose: (target: string) => void;
}

/** Asks where the export of another subtree goes. */
export function TargetChoice({ root, clicked, onChoose }: TargetChoiceProps) {
  const t = useTransferTexts();
  const option = (kind: 'into' | 'below' | 'source', path: string) => (
    <Button onClick={() => onChoose(path)}>{t(`target.${kind}`, { path: visible(path) })}</Button>
  );
  return (
    <fieldset className={css.targets}>
      <legend>{t('target.ask')}</legend>
      {option('into', clicked)}
      {root === '/' ? null : option('below', joinPath(clicked, nameOf(root)))}
      {option('source', root)}
    </fieldset>
  );
}
