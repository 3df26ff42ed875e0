import type { NodeView } from '@vivarium/contract';
import { useMemo } from 'react';
import type { Draft } from '../../../shared/stores/drafts.ts';
import { Button } from '../../../shared/ui/button.tsx';
import { Diff } from '../../../shared/ui/diff.tsx';
import { useNodeTexts } from '../en.ts';
import { merge } from './merge.ts';
import css from './node.module.css';

export interface ConflictProps {
  readonly draft: Draft;
  readonly node: NodeView;
  readonly theirs: string;
  readonly isRecreated: boolean;
  readonly onDiscard: () => void;
  /** Bases the draft on the current version of the node. If `text` is given, it replaces the draft's text. */
  readonly onKeep: (text?: string) => void;
}

/** Shows an edit conflict: the original text, the user's change and the concurrent one, with ways to resolve it. */
export function Conflict({ draft, node, theirs, isRecreated, onDiscard, onKeep }: ConflictProps) {
  const nt = useNodeTexts();
  const { version } = node.stat;
  const merged = useMemo(
    () => merge(draft.baseText, draft.text, theirs),
    [draft.baseText, draft.text, theirs],
  );
  return (
    <div className={css.conflict} role="alert" data-testid="conflict">
      <p>
        {isRecreated
          ? nt('editor.recreated')
          : nt('editor.changedMeanwhile', { mine: draft.baseVersion, theirs: version })}
      </p>
      <div className={css.sides}>
        <section aria-label={nt('conflict.theirs')} data-testid="theirs">
          <h3 className="label">{nt('conflict.theirs')}</h3>
          <Diff
            before={draft.baseText}
            after={theirs}
            beforeLabel={nt('conflict.base')}
            afterLabel={nt('editor.theirs')}
          />
        </section>
        <section aria-label={nt('conflict.mine')} data-testid="mine">
          <h3 className="label">{nt('conflict.mine')}</h3>
          <Diff
            before={draft.baseText}
            after={draft.text}
            beforeLabel={nt('conflict.base')}
            afterLabel={nt('editor.mine')}
          />
        </section>
      </div>
      <div className={css.actions}>
        <Button onClick={onDiscard}>{nt('editor.takeTheirs')}</Button>
        <Button onClick={() => onKeep(merged.text)}>
          {merged.overlaps === 0 ? nt('conflict.merge') : nt('conflict.overlaps', { n: merged.overlaps })}
        </Button>
        <Button look="primary" onClick={() => onKeep()}>
          {nt('editor.rebase', { version })}
        </Button>
      </div>
    </div>
  );
}
