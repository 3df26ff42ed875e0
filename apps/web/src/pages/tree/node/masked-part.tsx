import type { Fault, NodeView } from '@vivarium/contract';
import { EyeOff } from 'lucide-react';
import { useState } from 'react';
import { formatBytes } from '../../../shared/i18n/format.ts';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { Button } from '../../../shared/ui/button.tsx';
import { FaultNote } from '../../../shared/ui/fault-note.tsx';
import { faultOf } from '../../../shared/wire/fault.ts';
import { useNodeTexts } from '../en.ts';
import { DataPart, type DataPartProps } from './data-part.tsx';
import css from './node.module.css';
import { nodeApi } from './node-api.ts';

/** Hides the data of a masked znode until an authorised user reveals it. Each reveal is recorded. */
export function MaskedPart({ node, canWrite }: DataPartProps) {
  const t = useTranslate();
  const nt = useNodeTexts();
  const [shown, setShown] = useState<NodeView | null>(null);
  const [fault, setFault] = useState<Fault | null>(null);
  const reveal = async (): Promise<void> => {
    try {
      setShown(await nodeApi.reveal(node.path));
    } catch (error) {
      setFault(faultOf(error));
    }
  };
  // Show revealed data only until the znode changes; the new version is masked again.
  if (shown !== null && shown.stat.mzxid === node.stat.mzxid)
    return <DataPart node={shown} canWrite={canWrite} />;
  return (
    <div className={css.inset} data-testid="masked">
      <div className={css.masked}>
        <span aria-hidden="true">{'• '.repeat(16)}</span>
        <span className="label">{formatBytes(node.stat.dataLength, t)}</span>
        <Button onClick={() => void reveal()}>
          <EyeOff size={14} strokeWidth={1.75} aria-hidden="true" />
          {nt('masked.reveal')}
        </Button>
      </div>
      {fault === null ? <p className={css.notice}>{nt('masked.note')}</p> : <FaultNote fault={fault} />}
    </div>
  );
}
