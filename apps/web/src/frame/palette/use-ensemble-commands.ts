import { useLocation } from '@tanstack/react-router';
import { useEnsembles, worstFirst } from '../../shared/ensembles/use-ensembles.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { here, isHome, pageAddress } from '../../shared/wire/address.ts';
import { openThere, samePage } from '../switcher/same-page.ts';
import type { Command } from './commands.ts';
import { usePaletteTexts } from './en.ts';

/** Returns palette commands that open the current page in each other ensemble, and one that lists all ensembles. */
export function useEnsembleCommands(): readonly Command[] {
  const pt = usePaletteTexts();
  const t = useTranslate();
  const place = useLocation({ select: ({ pathname, search }) => ({ pathname, search }) });
  const { data } = useEnsembles();
  const all = data?.ensembles ?? [];
  const current = isHome ? null : (all.find(({ name }) => name === here) ?? all[0]);
  const others = worstFirst(all).filter((card) => card !== current);
  if (others.length === 0) return [];
  return [
    ...others.map((card) => ({
      id: `ensemble ${card.name}`,
      text: pt('go', { page: card.title }),
      note: card.tag ?? undefined,
      run: () => void openThere(card.name, samePage(card.name, place)),
    })),
    ...(isHome
      ? []
      : [
          {
            id: 'ensembles',
            text: pt('go', { page: t('nav.ensembles') }),
            run: () => location.assign(pageAddress('/')),
          },
        ]),
  ];
}
