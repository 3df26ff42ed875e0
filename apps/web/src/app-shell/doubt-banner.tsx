import type { TreeDoubt } from '@vivarium/contract';
import { useGuardTexts } from '../shared/guard/en.ts';
import css from '../shared/guard/guard.module.css';
import { useGuardChange } from '../shared/guard/use-guard-change.ts';
import { formatTimestamp } from '../shared/i18n/format.ts';
import { escapeInvisible } from '../shared/path.ts';
import { useRightDisabledReason } from '../shared/stores/disabled-reason.ts';
import { useStream } from '../shared/stores/stream-store.ts';
import { Button } from '../shared/ui/controls/button.tsx';
import { FaultNote } from '../shared/ui/notes/fault-note.tsx';
import { StatusIcon } from '../shared/ui/notes/status.tsx';

/**
 * Banner shown when the ensemble's znode tree does not match the one that the dashboard saw earlier. It asks whether
 * this is a new ensemble. Writes are blocked until the user answers.
 */
export function DoubtBanner() {
  const doubt = useStream((state) => state.guard?.doubt ?? null);
  return doubt === null ? null : <Doubt doubt={doubt} />;
}

function Doubt({ doubt: { expected, found } }: { readonly doubt: TreeDoubt }) {
  const t = useGuardTexts();
  const { submit, fault } = useGuardChange();
  const disabledReason = useRightDisabledReason('unlock');
  const accept = (ensemble: 'same' | 'new') => () => void submit({ action: 'accept', ensemble });
  const path = escapeInvisible(expected.node?.path ?? '/');
  const textOf = ({ zxid, node }: TreeDoubt['found']): string => {
    if (node !== null)
      return t('doubt.node', { zxid, path, time: formatTimestamp(node.ctimeMs), czxid: node.czxid });
    return expected.node === null ? t('doubt.zxid', { zxid }) : t('doubt.gone', { zxid, path });
  };
  return (
    <section className={`field caution ${css.doubt}`} aria-labelledby="doubt" data-testid="doubt">
      <strong id="doubt" className="row" role="alert">
        <StatusIcon level="soon" />
        {t('doubt.title')}
      </strong>
      <dl>
        <dt>{t('doubt.expected')}</dt>
        <dd>{textOf(expected)}</dd>
        <dt>{t('doubt.found')}</dt>
        <dd>{textOf(found)}</dd>
      </dl>
      <div className={css.answers}>
        <Button disabledReason={disabledReason} onClick={accept('new')}>
          {t('doubt.new')}
        </Button>
        <span>{t('doubt.newNote')}</span>
        <Button disabledReason={disabledReason} onClick={accept('same')}>
          {t('doubt.same')}
        </Button>
        <span>{t('doubt.sameNote')}</span>
      </div>
      <FaultNote fault={fault} />
    </section>
  );
}
