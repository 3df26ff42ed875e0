import type { UndoView } from '@vivarium/contract';
import { useState } from 'react';
import { Button } from '../ui/controls/button.tsx';
import { Status } from '../ui/notes/status.tsx';
import { ZnodeName } from '../ui/text/name.tsx';
import { ChangeDiff } from './change-diff.tsx';
import { useUndoTexts } from './en.ts';
import css from './undo.module.css';

/** Each row needs a request, so a long list is shown in parts. */
const PAGE_ROWS = 20;

/** Lists what an undo will write, with the diffs of the save review. */
export function ValueSteps({
  id,
  undo: { steps, writes },
}: {
  readonly id: string;
  readonly undo: UndoView;
}) {
  const t = useUndoTexts();
  const [count, setCount] = useState(PAGE_ROWS);
  // A job may have changed both the data and the ACL of a znode, which then has two rows.
  const partOf = (op: string) => (writes === 1 ? undefined : op === 'setACL' ? 'acl' : 'data');
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard.
    <ul className={css.values} aria-label={t('steps')} tabIndex={0} data-testid="undo-steps">
      {steps.slice(0, count).map(({ op, path, isWider, isSkipped }) => (
        <li key={`${op} ${path}`} className="row">
          <span>
            {op === 'setData' || isSkipped ? null : `${t(`op.${op}`)} `}
            <strong className="mono">
              <ZnodeName of={path} />
            </strong>{' '}
            {isWider && !isSkipped ? <Status level="now">{t('step.wider')}</Status> : null}
          </span>
          {isSkipped ? (
            <Status level="soon">{t('step.skipped')}</Status>
          ) : op === 'setQuota' ? null : (
            <ChangeDiff {...{ id, path }} isReversed isCompact={writes > 1} only={partOf(op)} />
          )}
        </li>
      ))}
      {count < steps.length ? (
        <li>
          <Button onClick={() => setCount(count + PAGE_ROWS)}>{t('showMore')}</Button>
        </li>
      ) : (
        writes > steps.length && <li className="soft">{t('more', { n: steps.length })}</li>
      )}
    </ul>
  );
}
