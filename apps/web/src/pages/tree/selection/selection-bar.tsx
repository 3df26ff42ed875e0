import { Download, Trash2, X } from 'lucide-react';
import { memo } from 'react';
import { WriteButton } from '../../../shared/guard/write-button.tsx';
import { formatBytes } from '../../../shared/i18n/format.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { displayPath, shortPath } from '../../../shared/path.ts';
import { useRightDisabledReason } from '../../../shared/stores/disabled-reason.ts';
import { Button, IconButton } from '../../../shared/ui/controls/button.tsx';
import { pendingAction } from '../actions/pending-action.ts';
import { MenuButton } from '../actions/znode-menu.tsx';
import { useNodeTexts } from '../en.ts';
import { selectionStore, useSelection } from './selected.ts';
import { bytesOf, EMPTY_SELECTION, scopeOfSelection } from './selection.ts';
import css from './selection-bar.module.css';
import { useSelectionCount } from './use-selection-count.ts';

/** Counts the selected znodes, and offers their actions. */
export const SelectionBar = memo(function SelectionBar() {
  const t = useTranslate();
  const tNode = useNodeTexts();
  const selection = useSelection();
  const exportDisabled = useRightDisabledReason('export');
  const { label, inherited } = useSelectionCount();
  if (selection === EMPTY_SELECTION) return null;
  const scope = scopeOfSelection(selection);
  const bytes = bytesOf(selection);
  const scopeText = tNode('events.under', { path: shortPath(displayPath(scope.path), 24) });
  const detail = selection.isDismissed ? scopeText : inherited === 0 && bytes > 0 && formatBytes(bytes, t);
  return (
    <div className={`row ${css.bar}`} data-testid="selection">
      <span role="status">
        <strong>{label}</strong>{' '}
        <span className="soft unseen-on-phone">
          {[inherited > 0 && tNode('selection.inherited', { n: inherited }), detail]
            .filter(Boolean)
            .join(' · ')}
          {selection.all || selection.unchecked.size === 0
            ? null
            : ` ${tNode('selection.except', { n: selection.unchecked.size })}`}
        </span>
      </span>
      <Button
        variant="quiet"
        disabledReason={exportDisabled}
        onClick={() => pendingAction.set({ what: 'export', scope })}
      >
        <Download size={14} />
        {tNode('more.export')}
      </Button>
      <WriteButton
        icon={Trash2}
        variant="quiet"
        path={scope.paths?.[0] ?? scope.path}
        onWrite={() => pendingAction.set({ what: 'delete', scope })}
      >
        {tNode('more.delete')}
      </WriteButton>
      <MenuButton variant="quiet" label={tNode('selection.menu')} />
      <IconButton
        variant="quiet"
        icon={X}
        label={tNode('selection.clear')}
        onClick={() => selectionStore.set(EMPTY_SELECTION)}
      />
    </div>
  );
});
