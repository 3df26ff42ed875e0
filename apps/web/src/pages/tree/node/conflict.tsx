import type { NodeView } from '@vivarium/contract';
import { mergeVersions } from '@vivarium/values';
import { useMemo } from 'react';
import type { Draft } from '../../../shared/stores/drafts.ts';
import { Button } from '../../../shared/ui/button.tsx';
import { Diff } from '../../../shared/ui/diff.tsx';
import { useNodeTexts } from '../en.ts';
import css from './node.module.css';

export interface ConflictProps {
  readonly draft: Draft;
  readonly node: NodeView;
  readonly theirs: string;
  readonly isRecreated: boolean;
  /** Whether to compare and merge the texts as formatted JSON, which often is one line otherwise. */
  readonly formats: boolean;
  readonly isHex: boolean;
  readonly onDiscard: () => void;
  /** Bases the draft on the current version of the node. If `text` is given, it replaces the draft's text. */
  readonly onKeep: (text?: string) => void;
}

/** Shows an edit conflict: the original text, the user's change and the concurrent one, with ways to resolve it. */
export function Conflict(props: ConflictProps) {
  const { draft, node, theirs, isRecreated, formats, isHex, onDiscard, onKeep } = props;
  const t = useNodeTexts();
  const { version } = node.stat;
  const { merged, ...texts } = useMemo(
    () => mergeVersions([draft.baseText, draft.text, theirs], formats),
    [draft.baseText, draft.text, theirs, formats],
  );
  return (
    <div className={css.conflict} role="alert" data-testid="conflict">
      <p>
        {isRecreated
          ? t('editor.recreated')
          : t('editor.changedMeanwhile', { mine: draft.baseVersion, theirs: version })}
      </p>
      <div className={css.sides}>
        {(['theirs', 'mine'] as const).map((side) => (
          <section key={side} aria-label={t(`conflict.${side}`)} data-testid={side}>
            <h3 className="label">{t(`conflict.${side}`)}</h3>
            <Diff
              before={texts.base}
              after={texts[side]}
              isHex={isHex}
              beforeLabel={t('conflict.base')}
              afterLabel={t(`editor.${side}`)}
            />
          </section>
        ))}
      </div>
      <div className={css.actions}>
        <Button onClick={onDiscard}>{t('editor.takeTheirs')}</Button>
        <Button onClick={() => onKeep()}>{t('editor.rebase', { version })}</Button>
        {/* The main button is the only one that loses neither change. */}
        <Button variant="primary" onClick={() => onKeep(merged.text)}>
          {merged.overlaps === 0 ? t('conflict.merge') : t('conflict.overlaps', { n: merged.overlaps })}
        </Button>
      </div>
    </div>
  );
}
