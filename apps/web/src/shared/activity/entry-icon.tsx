import {
  Bell,
  Boxes,
  CircleAlert,
  EyeOff,
  KeyRound,
  ListChecks,
  type LucideIcon,
  Pencil,
  Plug,
  Plus,
  Power,
  Settings2,
  Trash2,
  Unplug,
} from 'lucide-react';
import { Glyph } from '../ui/notes/glyph.tsx';
import css from './entry.module.css';
import { isLoss, type SingleEntry } from './entry-line.ts';

const OPS: Readonly<Record<string, LucideIcon>> = {
  create: Plus,
  setData: Pencil,
  delete: Trash2,
  setACL: KeyRound,
  reconfig: Settings2,
  createSession: Plug,
  closeSession: Unplug,
};

/** Icon of an entry: red for a failure, green for a recovery. Decorative, because the text says the same. */
export function EntryIcon({ entry }: { readonly entry: SingleEntry }) {
  if (entry.kind === 'event' && entry.facts.what === 'elected') return <Glyph kind="leader" />;
  const [Icon, tone] = signOf(entry);
  return <Icon size={16} className={tone} />;
}

function signOf(entry: SingleEntry): [LucideIcon, string | undefined] {
  if (entry.kind === 'alert') return [Bell, entry.alert.endedMs === null ? css.warn : css.good];
  if (entry.kind === 'gap') return [EyeOff, undefined];
  if (entry.kind === 'znode') return [OPS[entry.op ?? ''] ?? Pencil, undefined];
  if (entry.kind === 'application')
    return [Boxes, isLoss(entry) ? css.bad : entry.what === 'unitsBack' ? css.good : undefined];
  if (entry.kind === 'write') {
    const { op, removed, unasked } = entry.write;
    const isGrave = (op === 'delete' && removed > 0) || (op === 'closeSession' && unasked);
    return [OPS[op] ?? Pencil, isGrave ? css.bad : undefined];
  }
  const { facts, job } = entry;
  switch (facts.what) {
    case 'memberDown':
      return facts.isUnobserved ? [EyeOff, undefined] : [Unplug, css.bad];
    case 'unobserved':
      return [EyeOff, undefined];
    case 'memberBehind':
      return [CircleAlert, css.warn];
    case 'clientsCounted':
      return [Plug, undefined];
    case 'memberRemoved':
      return [Unplug, undefined];
    case 'memberBack':
    case 'memberCaughtUp':
    case 'quorumBack':
      return [Plug, css.good];
    case 'quorumLost':
    case 'writesPaused':
    case 'treeLost':
      return [CircleAlert, css.bad];
    case 'subtreeDeleted':
      return [Trash2, css.bad];
    case 'configured':
      return [Pencil, undefined];
    case 'roleTaken':
    case 'lockTaken':
    case 'joined':
    case 'left':
      return [Boxes, undefined];
    case 'written':
      return [job === null ? (OPS[facts.op] ?? Pencil) : ListChecks, undefined];
    default:
      return [Power, undefined];
  }
}
