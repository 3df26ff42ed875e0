import { Outlet } from '@tanstack/react-router';
import { useEnsembles } from '../../shared/ensembles/use-ensembles.ts';
import { useIsPhone } from '../../shared/ui/layout/use-is-phone.ts';
import { Shell } from '../shell.tsx';
import { useStatusFavicon } from '../status-indicators.tsx';
import { Switcher } from '../switcher/switcher.tsx';
import { HomeRail } from './home-rail.tsx';
import { HomeTabs } from './home-tabs.tsx';
import { HomeTimeline } from './home-timeline.tsx';

/** Layout around the pages of the server itself, which belong to no ensemble. */
export function HomeFrame() {
  const { data } = useEnsembles();
  const isLost = data?.ensembles.some(({ state }) => state === 'noQuorum') === true;
  const isPhone = useIsPhone();
  useStatusFavicon(isLost, data?.ensembles.some(({ health }) => (health?.now ?? 0) > 0) === true);
  return (
    <Shell
      bar={<Switcher />}
      rail={<HomeRail />}
      phoneTabs={<HomeTabs />}
      timeline={isPhone ? null : <HomeTimeline />}
    >
      <Outlet />
    </Shell>
  );
}
