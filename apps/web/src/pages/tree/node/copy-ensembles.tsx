import { Link } from '@tanstack/react-router';
import type { EnsembleCard } from '@vivarium/contract';
import { useEnsembles } from '../../../shared/ensembles/use-ensembles.ts';
import { currentEnsemble, pageAddress } from '../../../shared/http/address.ts';
import { titlePath } from '../../../shared/jobs/scope.ts';
import { escapeInvisible } from '../../../shared/path.ts';
import { Select } from '../../../shared/ui/controls/field.tsx';
import { dialogCss as css } from '../../../shared/ui/overlays/dialog.tsx';
import { useNodeTexts } from '../en.ts';

/**
 * Describes a copy between two ensembles; '' names that of the page. `places` has both paths as text. `open` shows the
 * preview on the page of the target, which has that ensemble's guard, job and undo.
 */
export function useCrossEnsembleCopy(from: string, path: string, to: string, target: string) {
  const cards = useEnsembles(from !== to).data?.ensembles ?? [];
  const own = ownCard(cards);
  const locationText = (name: string, at: string): string => {
    const card = name === '' ? own : cards.find((each) => each.name === name);
    return from === to
      ? titlePath(at)
      : `${escapeInvisible(card?.title ?? (name || currentEnsemble))}: ${titlePath(at)}`;
  };
  const open = (): void => {
    const query = Object.entries({ copy: path, source: own?.name ?? currentEnsemble, target });
    const text = query.map(([key, value]) => `${key}=${encodeURIComponent(value)}`).join('&');
    location.assign(pageAddress(`/c/${encodeURIComponent(to)}/tree?${text}`));
  };
  return { places: { path: locationText(from, path), target: locationText(to, target) }, open };
}

const ownCard = (cards: readonly EnsembleCard[]) => cards.find(({ name }) => name === currentEnsemble);

interface EnsembleChoiceProps {
  readonly value: string;
  readonly onChoose: (name: string) => void;
}

/** Chooses the ensemble that gets a copy. If there is no other, says how to add one. */
export function EnsembleChoice({ value, onChoose }: EnsembleChoiceProps) {
  const t = useNodeTexts();
  const { data } = useEnsembles();
  if (data === undefined) return null;
  if (data.ensembles.length < 2)
    return (
      <p className={css.note}>
        {data.canAdd ? <a href={pageAddress('/add')}>{t('copy.add')}</a> : t('copy.askAdmin')}
      </p>
    );
  const own = ownCard(data.ensembles)?.name;
  return (
    <Select label={t('copy.ensemble')} value={value} onChoose={onChoose}>
      {data.ensembles.map(({ name, title, tag }) => (
        <option key={name} value={name === own ? '' : name}>
          {name === own ? t('copy.here', { title }) : tag === null ? title : `${title} · ${tag}`}
        </option>
      ))}
    </Select>
  );
}

/** Links to Compare, which can update a target that exists. A copy overwrites nothing. */
export function CompareInstead(search: { path: string; other: string; ensemble?: string }) {
  return (
    <Link to="/c/$conn/compare" params={{ conn: currentEnsemble }} search={search}>
      {useNodeTexts()('copy.compare')}
    </Link>
  );
}
