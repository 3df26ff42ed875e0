import { useLocation } from '@tanstack/react-router';
import { useEnsembles, worstFirst } from '../../shared/ensembles/use-ensembles.ts';
import { currentEnsemble, isHome, pageAddress } from '../../shared/http/address.ts';
import { useTranslate } from '../../shared/i18n/language.ts';
import { openThere, samePage } from '../switcher/same-page.ts';
import type { PaletteCommand } from './commands.ts';
import { usePaletteTexts } from './en.ts';

/** Returns palette commands that add or edit a connection, open this page in another ensemble, or list them all. */
export function useEnsembleCommands(): readonly PaletteCommand[] {
  const tPalette = usePaletteTexts();
  const t = useTranslate();
  const treeParams = useLocation({ select: ({ pathname, search }) => ({ pathname, search }) });
  const { data } = useEnsembles();
  const all = data?.ensembles ?? [];
  const current = isHome ? null : (all.find(({ name }) => name === currentEnsemble) ?? all[0]);
  const others = worstFirst(all).filter((card) => card !== current);
  const toForm = (id: 'add' | 'edit', path: string): PaletteCommand => ({
    id: `connection ${id}`,
    text: t(`connection.${id}`),
    run: () => location.assign(pageAddress(path)),
  });
  const forms = [
    ...(data?.canAdd ? [toForm('add', '/add')] : []),
    ...(data?.canAdd && current?.isAdded ? [toForm('edit', `/add?edit=${current.name}`)] : []),
  ];
  if (others.length === 0) return forms;
  return [
    ...forms,
    ...others.map((card) => ({
      id: `ensemble ${card.name}`,
      text: tPalette('go', { page: card.title }),
      note: card.tag ?? undefined,
      run: () => void openThere(card.name, samePage(card.name, treeParams)),
    })),
    ...(isHome
      ? []
      : [
          {
            id: 'ensembles',
            text: tPalette('go', { page: t('nav.ensembles') }),
            run: () => location.assign(pageAddress('/')),
          },
        ]),
  ];
}
