import type { ElectionFacts } from '@vivarium/contract';
import { Fragment, type UIEvent, useEffect, useRef } from 'react';
import { formatTime } from '../../shared/i18n/format.ts';
import { spanText } from '../../shared/i18n/span-text.ts';
import { recipeName } from '../../shared/recipes/recipe-name.ts';
import { useScrollEdges } from '../../shared/ui/layout/scroll-edges.ts';
import edges from '../../shared/ui/layout/scroller.module.css';
import { SessionName } from '../../shared/ui/links/links.tsx';
import { ZnodeLink } from '../../shared/ui/links/znode-link.tsx';
import type { RecipeTranslate } from './en.ts';
import { Line } from './line.tsx';
import css from './parts.module.css';
import type { RecipeViewProps } from './recipe-view-props.ts';
import { type ReignBand, reignBands } from './reigns.ts';
import { valueText } from './value-text.ts';

/** Shows the previous leaders in a row. Below that row, lists the current leader and the candidates. */
export function ElectionPanel({ facts, moment, hosts, tRecipe }: RecipeViewProps<ElectionFacts>) {
  const { leader, candidates } = facts;
  const next = candidates[0];
  return (
    <>
      <p className="note">
        {leader === null
          ? tRecipe('election.none')
          : next === undefined
            ? tRecipe('election.alone', { leader: recipeName(leader.name) })
            : tRecipe('election.next', { leader: recipeName(leader.name), next: recipeName(next.name) })}
      </p>
      <h3 className={`label ${css.heading}`}>{tRecipe('election.lineage')}</h3>
      <Ribbon
        bands={reignBands(facts.lineage, moment.nowMs)}
        isUnconfirmed={moment.isUnconfirmed}
        tRecipe={tRecipe}
      />
      <Line
        kind="election"
        label={tRecipe('election.line')}
        rows={[...(leader === null ? [] : [leader]), ...candidates]}
        total={facts.total}
        moment={moment}
        hosts={hosts}
        tRecipe={tRecipe}
      />
    </>
  );
}

/** Within this distance of the right end, the row counts as scrolled to the end, px. */
const END_PX = 24;
const RIBBON = `${css.ribbon} ${edges.scroller}`;

interface RibbonProps {
  readonly bands: readonly ReignBand[];
  readonly isUnconfirmed: boolean;
  readonly tRecipe: RecipeTranslate;
}

function Ribbon({ bands, isUnconfirmed, tRecipe }: RibbonProps) {
  const list = useRef<HTMLOListElement>(null);
  const isAtEnd = useRef(true);
  useScrollEdges(list);
  // Stay scrolled to the right end, where the newest leader's bar grows over time.
  useEffect(() => {
    if (isAtEnd.current) list.current?.scrollTo({ left: list.current.scrollWidth });
  });
  const noteEnd = ({
    currentTarget: { scrollWidth, scrollLeft, clientWidth },
  }: UIEvent<HTMLOListElement>) => {
    isAtEnd.current = scrollWidth - scrollLeft - clientWidth < END_PX;
  };
  return (
    <ol
      ref={list}
      className={RIBBON}
      onScroll={noteEnd}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: scrolling content must be reachable by keyboard.
      tabIndex={0}
      aria-label={tRecipe('election.lineage')}
    >
      {bands.map((band) => (
        <Fragment key={band.reign.token}>
          {band.emptyMs === 0 ? null : (
            <li className={`label ${css.empty}`}>
              {tRecipe('election.between', { age: spanText(band.emptyMs, tRecipe) })}
            </li>
          )}
          <Reign band={band} isUnconfirmed={isUnconfirmed} tRecipe={tRecipe} />
        </Fragment>
      ))}
    </ol>
  );
}

function Reign({ band, isUnconfirmed, tRecipe }: Omit<RibbonProps, 'bands'> & { readonly band: ReignBand }) {
  const { reign, forMs, widthPx } = band;
  const leads = reign.toMs === null;
  const age = spanText(forMs, tRecipe);
  return (
    <li className={css.reign} data-leads={leads && !isUnconfirmed} style={{ minWidth: widthPx }}>
      <span className="row">
        <ZnodeLink path={reign.path} className="mono" title={reign.path}>
          {recipeName(reign.name)}
        </ZnodeLink>
        {valueText(reign, tRecipe) === null ? null : (
          <span className={`cut ${css.reignWho}`}>{valueText(reign, tRecipe)}</span>
        )}
      </span>
      <span className="label">
        {reign.fromKind === 'atLeast' ? tRecipe('election.atLeast', { age }) : age}
      </span>
      <span className="label">
        {reign.toMs === null
          ? isUnconfirmed
            ? tRecipe('state.unconfirmed.election')
            : tRecipe('election.since', { time: formatTime(reign.fromMs) })
          : tRecipe('election.ended', { time: formatTime(reign.toMs) })}
      </span>
      {reign.end === null ? null : (
        <span className="label" data-testid="reign-end" data-how={reign.end.how}>
          {reign.end.by === null ? (
            tRecipe(`election.end.${reign.end.how}`)
          ) : (
            <>
              {tRecipe('election.end.deletedBy')} <SessionName session={reign.end.by} />
            </>
          )}
        </span>
      )}
    </li>
  );
}
