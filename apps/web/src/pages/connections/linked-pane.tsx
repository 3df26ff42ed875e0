import { useLocation } from '@tanstack/react-router';
import { Pane, type PaneProps } from '../../shared/ui/pane.tsx';
import css from './connections.module.css';

const reveal = (element: HTMLElement | null): void => element?.scrollIntoView();

/** A wide pane that other pages link to. It scrolls into view while the address has its fragment. */
export function LinkedPane({ hash, ...pane }: PaneProps & { readonly hash: string }) {
  const isLinked = useLocation({ select: (location) => location.hash === hash });
  return (
    <div ref={isLinked ? reveal : undefined} className={css.wide}>
      <Pane {...pane} />
    </div>
  );
}
