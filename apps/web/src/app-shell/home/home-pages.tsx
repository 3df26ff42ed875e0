import { Link } from '@tanstack/react-router';
import { KeyRound, Layers, Plus } from 'lucide-react';
import { useEnsemblesTexts } from '../../shared/ensembles/en.ts';
import { useEnsembles } from '../../shared/ensembles/use-ensembles.ts';
import { useTranslate } from '../../shared/i18n/language.ts';

export interface HomePagesProps {
  /** CSS class names for each link (`entry`), its text (`name`) and the number next to it (`count`). */
  readonly classes: { readonly entry?: string; readonly name?: string; readonly count?: string };
  readonly iconSize: number;
}

/** Links to the pages that belong to no ensemble. */
export function HomePages({ classes, iconSize }: HomePagesProps) {
  const t = useTranslate();
  const tEnsembles = useEnsemblesTexts();
  const { data } = useEnsembles();
  const pages = [
    { to: '/', text: t('nav.ensembles'), icon: Layers, count: data?.ensembles.length },
    { to: '/access', text: t('nav.access'), icon: KeyRound },
    ...(data?.canAdd === true ? [{ to: '/add', text: tEnsembles('addPage'), icon: Plus } as const] : []),
  ] as const;
  return pages.map((page) => (
    <Link
      key={page.to}
      to={page.to}
      className={classes.entry}
      activeOptions={{ exact: true, includeSearch: false }}
      title={page.text}
    >
      <page.icon size={iconSize} strokeWidth={1.75} aria-hidden="true" />
      <span className={classes.name}>{page.text}</span>
      {'count' in page && page.count !== undefined && classes.count !== undefined ? (
        <span className={`mono ${classes.count}`}>{page.count}</span>
      ) : null}
    </Link>
  ));
}
