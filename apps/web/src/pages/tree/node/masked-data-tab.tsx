import { EyeOff } from 'lucide-react';
import { revealNodeMutation } from '../../../shared/api/tree.ts';
import { useSubmit } from '../../../shared/api/use-submit.ts';
import { formatBytes } from '../../../shared/i18n/format.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { useRightDisabledReason } from '../../../shared/stores/disabled-reason.ts';
import { Button } from '../../../shared/ui/controls/button.tsx';
import { FaultNote } from '../../../shared/ui/notes/fault-note.tsx';
import { useNodeTexts } from '../en.ts';
import { DataTab, type DataTabProps } from './data-tab.tsx';
import css from './node.module.css';

interface MaskedDataTabProps extends DataTabProps {
  /** Zxid of the past moment that `node` is from. Default: the present. */
  readonly at?: string | null;
}

/** Hides the data of a masked znode until an authorised user reveals it. Each reveal is recorded. */
export function MaskedDataTab({ node, canWrite, at = null }: MaskedDataTabProps) {
  const t = useTranslate();
  const tNode = useNodeTexts();
  const disabledReason = useRightDisabledReason('reveal');
  const { submit: reveal, data: shown, fault } = useSubmit(revealNodeMutation);
  // Show revealed data only until the znode changes; the new version is masked again.
  if (shown?.stat.mzxid === node.stat.mzxid)
    return <DataTab node={shown} canWrite={canWrite} isPast={at !== null} isRevealed />;
  return (
    <div className={css.sheet} data-testid="masked">
      <div className="row soft">
        <span aria-hidden="true">{'• '.repeat(16)}</span>
        <span className="label">{formatBytes(node.stat.dataLength, t)}</span>
        <Button disabledReason={disabledReason} onClick={() => void reveal({ path: node.path, at })}>
          <EyeOff size={14} />
          {tNode('masked.reveal')}
        </Button>
      </div>
      {fault === null ? (
        <p className="soft">{tNode(disabledReason === null ? 'masked.note' : 'masked.noRight')}</p>
      ) : (
        <FaultNote fault={fault} />
      )}
    </div>
  );
}
