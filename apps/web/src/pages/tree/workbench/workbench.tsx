import { type ReactNode, useEffect } from 'react';
import { useTranslate } from '../../../shared/i18n/language.ts';
import { sourceHas } from '../../../shared/source.ts';
import { createStore, useStore } from '../../../shared/store.ts';
import { isFocusLost } from '../../../shared/ui/keyboard/keep-focus.ts';
import { useNavigationFocus } from '../../../shared/ui/keyboard/navigation-focus.ts';
import { usePastMoment } from '../../../shared/url/past-moment.ts';
import type { Pane } from '../../../shared/url/tree-search.ts';
import { useTreeParams } from '../../../shared/url/use-tree-params.ts';
import { isMaximised } from '../maximised.ts';
import { Divider, nodeShare } from './divider.tsx';
import css from './workbench.module.css';

/** The place of the node pane while it shows the results of a search. */
export const resultsSlot = createStore<HTMLElement | null>(null);

export interface WorkbenchProps {
  /** The pane that phones show. */
  readonly pane: Pane;
  readonly tree: ReactNode;
  readonly node: ReactNode;
  readonly below: ReactNode;
}

/** Layout of the Tree page, live or past: two panes with a divider, and a strip of changes. */
export function Workbench({ pane, tree, node, below }: WorkbenchProps) {
  const t = useTranslate();
  const isPast = usePastMoment() !== null;
  const share = useStore(nodeShare, (now) => now);
  usePaneKey();
  const { path, search } = useTreeParams();
  useNavigationFocus(JSON.stringify([path, search.pane]));
  const isValueMaximised = useStore(isMaximised, (state) => state);
  return (
    <>
      {isPast || !sourceHas('status') ? null : <h1 className="unseen">{t('nav.tree')}</h1>}
      <div
        className={`page ${css.panes}`}
        data-pane={pane}
        data-maximised={isValueMaximised}
        style={{ '--node': `${share}vw` } as object}
      >
        <div className={css.tree} data-pane-stop>
          {tree}
        </div>
        <Divider />
        <div className={css.node} data-pane-stop>
          {node}
        </div>
        {below === null ? null : (
          <div className={css.below} data-pane-stop>
            {below}
          </div>
        )}
      </div>
    </>
  );
}

/** Elements that receive the focus in a pane, in order of preference. */
const FOCUSED = [
  '#tree, #editor, [data-sheet] table, :scope > [data-pane-focus]',
  '[role=tab][aria-selected=true], [aria-pressed=true]',
  // The path bar lies inside the node pane, but is a stop of its own.
  ':is(button:enabled, a):not(:scope [data-path-bar] *)',
];

/** Moves the focus to the next pane on F6, and to the previous one on Shift F6. If nothing has it, Down enters the tree. */
function usePaneKey(): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      if (event.key === 'ArrowDown' && isFocusLost()) {
        event.preventDefault();
        document.getElementById('tree')?.focus();
      }
      if (event.key !== 'F6' || event.isComposing || document.querySelector('dialog[open]') !== null) return;
      event.preventDefault();
      const stops = [
        document.querySelector('[data-path-bar]'),
        ...document.querySelectorAll('[data-pane-stop]'),
      ];
      // From elsewhere, start as if in the path bar, so that the tree is next.
      const from = Math.max(
        0,
        stops.findIndex((stop) => stop?.contains(document.activeElement)),
      );
      for (let step = 1; step <= stops.length; step += 1) {
        const stop = stops.at((from + (event.shiftKey ? -step : step)) % stops.length);
        for (const selector of FOCUSED) {
          const target = stop?.querySelector<HTMLElement>(selector);
          target?.focus();
          if (target === document.activeElement) return;
        }
      }
    };
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, []);
}
