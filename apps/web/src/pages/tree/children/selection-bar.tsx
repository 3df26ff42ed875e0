import { Download, Trash2 } from 'lucide-react';
import { WriteButton } from '../../../shared/guard/write-button.tsx';
import { formatBytes } from '../../../shared/i18n/format.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { useRightBlock } from '../../../shared/stores/write-block.ts';
import { Button } from '../../../shared/ui/button.tsx';
import css from './children.module.css';
import { useChildrenTexts } from './en.ts';

export interface SelectionBarProps {
  readonly path: string;
  readonly n: number;
  readonly bytes: number;
  /** Number of ephemeral matches that "Select all" has left out. */
  readonly leftOut: number;
  readonly onClear: () => void;
  readonly onAsk: (what: 'delete' | 'export') => void;
}

export function SelectionBar({ path, n, bytes, leftOut, onClear, onAsk }: SelectionBarProps) {
  const t = useChildrenTexts();
  const tt = useTranslate();
  const exportBlock = useRightBlock('export');
  return (
    <div className={`${css.tools} ${css.selected}`} data-testid="children-selection">
      <span role="status">
        <strong>{t('selected', { n })}</strong>
        {t('selectedBytes', { size: formatBytes(bytes, tt) })}
        {leftOut > 0 ? <span className={css.leftOut}>{t('leftOut', { n: leftOut })}</span> : null}
      </span>
      <span className={css.acts}>
        <Button look="quiet" onClick={onClear}>
          {t('clear')}
        </Button>
        <Button block={exportBlock} onClick={() => onAsk('export')}>
          <Download size={14} />
          {t('export')}
        </Button>
        <WriteButton icon={Trash2} path={path} look="danger" onWrite={() => onAsk('delete')}>
          {t('delete', { n })}
        </WriteButton>
      </span>
    </div>
  );
}
