import { useMatch } from '@tanstack/react-router';
import { GuardDoor } from '../shared/guard/guard-door.tsx';
import { useIsPhone } from '../shared/ui/use-is-phone.ts';
import { DemoDoor, useDemo } from './demo/demo-door.tsx';
import { PaletteDoor } from './palette/palette-door.tsx';
import { PathBar } from './path-bar.tsx';
import { Settings } from './settings.tsx';
import { Switcher } from './switcher/switcher.tsx';
import css from './top-bar.module.css';

/** Shows the ensemble switcher, safe mode, path and search. On phones the other controls move to the page list. */
export function TopBar() {
  // Use the matched route, not the URL: the URL may already name the next page.
  const isTree = useMatch({ from: '/c/$conn/tree', shouldThrow: false }) !== undefined;
  const isPhone = useIsPhone();
  useDemo();
  return (
    <div className={css.bar}>
      <Switcher />
      <GuardDoor />
      {isPhone ? null : <DemoDoor />}
      {isTree ? <PathBar /> : null}
      <PaletteDoor />
      {isPhone ? null : (
        <div className={css.switches}>
          <Settings />
        </div>
      )}
    </div>
  );
}
