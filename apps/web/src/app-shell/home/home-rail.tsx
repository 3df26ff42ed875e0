import { levelOf } from '../../shared/ensembles/card-sentence.ts';
import { useEnsemblesTexts } from '../../shared/ensembles/en.ts';
import { lastOpened } from '../../shared/ensembles/last-opened.ts';
import { useEnsembles } from '../../shared/ensembles/use-ensembles.ts';
import { pageAddress } from '../../shared/http/address.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { useIsNarrow } from '../../shared/ui/layout/use-is-phone.ts';
import { StatusIcon } from '../../shared/ui/notes/status.tsx';
import css from '../rail.module.css';
import { HomePages } from './home-pages.tsx';

/** Sidebar with links to the pages that belong to no ensemble, and to recently opened ensembles. */
export function HomeRail() {
  const t = useTranslate();
  const tEnsembles = useEnsemblesTexts();
  const { data } = useEnsembles();
  const width = useIsNarrow() ? 'narrow' : 'wide';
  const opened = lastOpened().flatMap((name) => (data?.ensembles ?? []).filter((each) => each.name === name));
  return (
    <nav aria-label={t('nav.label')} className={css.rail} data-width={width}>
      <HomePages classes={css} iconSize={16} />
      {opened.length === 0 ? null : (
        // biome-ignore lint/a11y/useSemanticElements: a fieldset groups controls, not links.
        <div role="group" aria-label={tEnsembles('opened')} className={css.group}>
          <span className={`label ${css.title}`} aria-hidden="true">
            {tEnsembles('opened')}
          </span>
          {opened.map((card) => (
            <a
              key={card.name}
              href={pageAddress(`/c/${encodeURIComponent(card.name)}`)}
              className={css.entry}
              title={card.title}
            >
              <StatusIcon level={levelOf(card)} />
              <span className={`${css.name} ${css.long}`}>{card.title}</span>
            </a>
          ))}
        </div>
      )}
    </nav>
  );
}
