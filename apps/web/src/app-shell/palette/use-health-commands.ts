import { useNavigate } from '@tanstack/react-router';
import { ALERTS_HASH } from '../../shared/alerts/alerts-hash.ts';
import { currentEnsemble, isHome } from '../../shared/http/address.ts';
import { sourceHas } from '../../shared/source.ts';
import type { PaletteCommand } from './commands.ts';
import { usePaletteTexts } from './en.ts';

/** Commands that open the parts of Health and Settings that people look for by name. */
export function useHealthCommands(): readonly PaletteCommand[] {
  const t = usePaletteTexts();
  const navigate = useNavigate();
  if (isHome || !sourceHas('status')) return [];
  const params = { conn: currentEnsemble };
  return [
    {
      id: 'alert destinations',
      text: t('alerts.setUp'),
      run: () => void navigate({ to: '/c/$conn/connections', params, hash: ALERTS_HASH }),
    },
    {
      id: 'alert rules',
      text: t('alerts.rules'),
      run: () => void navigate({ to: '/c/$conn/health', params, search: { list: 'alerts' } }),
    },
    {
      id: 'explain log lines',
      text: t('explain'),
      run: () => void navigate({ to: '/c/$conn/health', params, search: { dialog: 'explain' } }),
    },
  ];
}
