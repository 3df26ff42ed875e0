import { Link } from '@tanstack/react-router';
import type { OutlineView } from '@vivarium/contract';
import { TriangleAlert } from 'lucide-react';
import { visible } from '../../shared/path.ts';
import { here } from '../../shared/wire/address.ts';
import { useOverviewTexts } from './en.ts';
import css from './overview.module.css';

const LEAF = 'M8 15C16 9 14 1 8 -3C2 1 0 9 8 15Z';

/** Legend for the drawing of the znode tree on the Overview page. */
export function PlantKey({
  outline,
  hasTrouble,
}: {
  readonly outline: OutlineView;
  readonly hasTrouble: boolean;
}) {
  const ct = useOverviewTexts();
  const leaf = (isFull: boolean) => (
    <svg
      width="12"
      height="14"
      viewBox="-1 -4 18 20"
      aria-hidden="true"
      className={css.leaf}
      data-full={isFull}
    >
      <path d={LEAF} />
    </svg>
  );
  const dot = (look: 'dot' | 'busy' | 'ring') => (
    <svg width="12" height="12" viewBox="-7 -7 14 14" aria-hidden="true" className={css.dot} data-look={look}>
      <circle r={look === 'ring' ? 6 : 4} />
    </svg>
  );
  return (
    <p className={css.key}>
      {outline.nodes === null ? (
        <>
          <span>
            <svg width="26" height="14" viewBox="0 0 26 14" aria-hidden="true" className={css.fuller}>
              <path d="M13 14L17 4M13 14L22 6M13 14L12 4" />
              <circle cx="4" cy="9" r="2" />
              <circle cx="17" cy="3.5" r="2" />
              <circle cx="22" cy="6" r="2" />
              <circle cx="12" cy="3.5" r="2" />
            </svg>
            {ct('key.fuller')}
          </span>
          <span>
            {dot('busy')}
            {ct('key.busy')}
          </span>
          <span>
            {leaf(false)}
            {ct('key.clients')}
          </span>
        </>
      ) : (
        <>
          <span>
            {dot('dot')}
            {ct('key.persistent')}
          </span>
          <span>
            {leaf(false)}
            {ct('key.ephemeral')}
          </span>
          <span>
            {leaf(true)}
            {ct('key.holds')}
          </span>
          <span>
            {dot('ring')}
            {ct('key.fresh')}
          </span>
        </>
      )}
      {hasTrouble ? (
        <span className={css.trouble}>
          <TriangleAlert size={13} strokeWidth={1.6} aria-hidden="true" />
          {ct('key.trouble')}
        </span>
      ) : null}
    </p>
  );
}

/** Link to the znode or subtree that is selected in the Overview's tree drawing. It replaces the legend. */
export function SelectedMark({ path, name }: { readonly path: string; readonly name: string }) {
  const ct = useOverviewTexts();
  return (
    <p className={css.key} data-testid="plant-selected">
      <Link
        to="/c/$conn/tree"
        params={{ conn: here }}
        search={{ path }}
        className={`mono ${css.path}`}
        title={ct('open')}
      >
        {visible(path)}
      </Link>
      <span>{name.slice(visible(path).length + 2)}</span>
    </p>
  );
}
