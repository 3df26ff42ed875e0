import { useMatch } from '@tanstack/react-router';
import { GuardButton } from '../shared/guard/guard-button.tsx';
import { useIsPhone } from '../shared/ui/use-is-phone.ts';
import { useAt } from '../shared/url/moment-search.ts';
import { DemoButton, useDemo } from './demo/demo-button.tsx';
import { JobsButton } from './jobs/jobs-button.tsx';
import { LeaderNote } from './leader-note.tsx';
import { PaletteButton } from './palette/palette-button.tsx';
import { Settings } from './settings.tsx';
import { Switcher } from './switcher/switcher.tsx';
import css from './top-bar.module.css';

/**
 * Top bar with the ensemble switcher, the safe-mode indicator, the jobs and the search. Except on phones, it also
 * has the demo button and the settings.
 */
export function TopBar() {
  // Check the matched route, not the URL: during a navigation, the URL changes before the page does.
  const isTree = useMatch({ from: '/c/$conn/tree', shouldThrow: false }) !== undefined;
  const at = useAt();
  const isPhone = useIsPhone();
  useDemo();
  return (
    <div className={css.bar}>
      <Switcher />
      <GuardButton />
      {isPhone ? null : <DemoButton />}
      {isTree && at === null ? <LeaderNote /> : null}
      <JobsButton />
      <PaletteButton />
      {isPhone ? null : (
        <div className={css.switches}>
          <Settings />
        </div>
      )}
    </div>
  );
}
