import { useNavigate } from '@tanstack/react-router';
import { currentEnsemble } from '../../shared/http/address.ts';
import { type MessageKey, useTranslate } from '../../shared/i18n/language.ts';
import { sourceHas } from '../../shared/source.ts';
import type { MenuItem } from '../../shared/ui/overlays/menu.tsx';

/** Returns the menu items that lead from the tree to Advanced search, Largest and Compare. */
export function usePageItems(): MenuItem[] {
  const t = useTranslate();
  const navigate = useNavigate();
  const page = (id: MessageKey, to: '/c/$conn/search' | '/c/$conn/compare', search = {}): MenuItem => ({
    id,
    group: 'pages',
    text: t(id),
    run: () => void navigate({ to, params: { conn: currentEnsemble }, search }),
  });
  return [
    page('nav.search', '/c/$conn/search'),
    page('nav.largest', '/c/$conn/search', { view: 'sizes' }),
    ...(sourceHas('writes') ? [page('nav.compare', '/c/$conn/compare')] : []),
  ];
}
