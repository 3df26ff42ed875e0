import { CalendarClock, Check, CircleDashed, CircleHelp, CircleX, TriangleAlert } from 'lucide-react';
import css from './tag.module.css';

const ICONS = {
  noQuorum: CircleX,
  unknown: CircleHelp,
  attention: TriangleAlert,
  soon: CalendarClock,
  well: Check,
  checking: CircleDashed,
} as const;

/** Icon for an ensemble's state. Each state has its own shape, so that states can be told apart without colour. */
export function StateIcon({
  state,
  size = 15,
}: {
  readonly state: keyof typeof ICONS;
  readonly size?: number;
}) {
  const Icon = ICONS[state];
  return <Icon size={size} className={css.icon} data-state={state} />;
}
