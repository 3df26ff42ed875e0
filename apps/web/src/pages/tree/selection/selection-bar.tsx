import { Download, Trash2, X } from 'lucide-react';
import { WriteButton } from '../../../shared/guard/write-button.tsx';
import { formatBytes } from '../../../shared/i18n/format.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { shortPath, visible } from '../../../shared/path.ts';
import { useRightBlock } from '../../../shared/stores/write-block.ts';
import { BesideTabs } from '../../../shared/ui/beside-tabs.tsx';
import { Button, IconButton } from '../../../shared/ui/button.tsx';
import { asked } from '../actions/asked.ts';
import { MenuButton } from '../actions/znode-menu.tsx';
import { useNodeTexts } from '../en.ts';
import { selected, useSelection } from './selected.ts';
import { bytesOf, countOf, NOTHING, scopeOfSelection } from './selection.ts';
import css from './selection-bar.module.css';

/** Counts the selected znodes, and offers their actions. It stands beside the tabs, where it moves no row. */
export function SelectionBar() {
  const t = useTranslate();
  const nt = useNodeTexts();
  const selection = useSelection();
  const exportBlock = useRightBlock('export');
  if (selection === NOTHING) return null;
  const scope = scopeOfSelection(selection);
  const bytes = bytesOf(selection);
  const place = nt('events.under', { path: shortPath(visible(scope.path), 24) });
  return (
    <BesideTabs>
      <div className={css.bar} data-testid="selection">
        <span role="status">
          <strong>{nt('selection.count', { n: countOf(selection) })}</strong>{' '}
          <span className="soft unseen-on-phone">
            {selection.isLeft ? place : bytes > 0 && formatBytes(bytes, t)}
          </span>
        </span>
        <Button look="quiet" block={exportBlock} onClick={() => asked.set({ what: 'export', scope })}>
          <Download size={14} />
          {nt('more.export')}
        </Button>
        <WriteButton
          icon={Trash2}
          look="quiet"
          path={scope.paths?.[0] ?? scope.path}
          onWrite={() => asked.set({ what: 'delete', scope })}
        >
          {nt('more.delete')}
        </WriteButton>
        <MenuButton look="quiet" label={nt('selection.menu')} />
        <IconButton
          look="quiet"
          icon={X}
          label={nt('selection.clear')}
          onClick={() => selected.set(NOTHING)}
        />
      </div>
    </BesideTabs>
  );
}
