import { useNavigate } from '@tanstack/react-router';
import { type KeyboardEvent, useState } from 'react';
import { currentEnsemble, isHome } from '../../shared/http/address.ts';
import { displayPath } from '../../shared/path.ts';
import { useBookmarks } from '../../shared/stores/bookmarks.ts';
import { useCombobox } from '../../shared/ui/controls/use-combobox.ts';
import { focusAfter } from '../../shared/ui/keyboard/navigation-focus.ts';
import { Dialog } from '../../shared/ui/overlays/dialog.tsx';
import { type PaletteCommand, recentCommands } from './commands.ts';
import { usePaletteTexts } from './en.ts';
import css from './palette.module.css';
import { isCloseFit, rankMatches } from './rank.ts';
import { useDemoCommands } from './use-demo-commands.ts';
import { useEnsembleCommands } from './use-ensemble-commands.ts';
import { useFrameCommands } from './use-frame-commands.ts';
import { useHealthCommands } from './use-health-commands.ts';
import { usePathRows } from './use-path-rows.ts';
import { useSearchRows } from './use-search-rows.ts';

const SHOWN_MAX = 60;

export interface PaletteProps {
  /** Text typed before the palette was open. */
  readonly early: string;
  readonly onClose: () => void;
  readonly onHelp: () => void;
}

/** Finds commands, znodes, sessions and members by name, and completes paths. */
export function Palette({ early, onClose, onHelp }: PaletteProps) {
  const t = usePaletteTexts();
  const [typed, setTyped] = useState(early);
  const ofFrame = useFrameCommands(onHelp);
  const ofHealth = useHealthCommands();
  const ofDemo = useDemoCommands();
  const ensembles = useEnsembleCommands();
  const navigate = useNavigate();
  const bookmarks = useBookmarks().map((path) => ({
    id: path,
    text: displayPath(path),
    note: t('bookmark'),
    run: () =>
      void focusAfter(navigate({ to: '/c/$conn/tree', params: { conn: currentEnsemble }, search: { path } })),
  }));
  const paths = usePathRows(isHome ? '' : typed);
  const { found, count } = useSearchRows(typed);
  const isPath = !isHome && typed.startsWith('/');
  const rows = isPath
    ? paths
    : withFound(
        [...(isHome ? [] : bookmarks), ...ofDemo, ...ofFrame, ...ofHealth, ...ensembles],
        // A decoded name can contain slashes. If a name matches, the text was no path.
        found[0]?.id.startsWith('/') ? found : [...paths, ...found],
        typed.replace(/^>\s*/, ''),
      );
  const run = (row: PaletteCommand) => {
    if (isBlocked(row)) return;
    recentCommands.used(row.id);
    onClose();
    row.run();
  };
  const box = useCombobox(rows, setTyped, run);
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Tab' || !isPath || event.nativeEvent.isComposing) return box.input.onKeyDown(event);
    event.preventDefault();
    setTyped(rows[Math.max(box.cursor, 1)]?.id ?? typed);
  };
  return (
    <Dialog title={t('label')} isBare onClose={onClose}>
      <input
        {...box.input}
        className={css.input}
        aria-label={t('placeholder')}
        placeholder={t('placeholder')}
        value={typed}
        onKeyDown={onKeyDown}
      />
      <div {...box.list} role="listbox" aria-label={t('label')} className={css.rows}>
        {rows.map((row, index) => (
          // biome-ignore lint/a11y: an option of the text field, which handles the keyboard.
          <div
            key={row.id}
            {...box.option(index)}
            aria-disabled={isBlocked(row)}
            className={css.row}
            onClick={() => run(row)}
          >
            <span className={row.id.startsWith('/') ? 'mono' : undefined}>{row.text}</span>
            {(row.disabledReason ?? row.note) ? (
              <span className={`cut ${css.note}`}>{row.disabledReason ?? row.note}</span>
            ) : null}
            {row.keys === undefined ? null : <kbd className={css.keys}>{row.keys}</kbd>}
          </div>
        ))}
      </div>
      <p className={`label ${css.foot}`} role="status">
        {rows.length === 0 ? t('none') : `${count ?? t('rows', { n: rows.length })} · ${t('does')}`}
      </p>
    </Dialog>
  );
}

/** Orders the results: commands that match closely, then znodes and sessions, then fuzzy matches of commands. */
function withFound(
  all: readonly PaletteCommand[],
  paletteCommands: readonly PaletteCommand[],
  typed: string,
): readonly PaletteCommand[] {
  const commands = rankMatches(all, typed, recentCommands.get()).slice(0, SHOWN_MAX);
  const close = commands.filter(({ text }) => isCloseFit(text, typed));
  // A bookmarked znode may also be found by its name.
  const others = paletteCommands.filter(({ id }) => !commands.some((command) => command.id === id));
  return [...close, ...others, ...commands.slice(close.length)];
}

const isBlocked = ({ disabledReason }: PaletteCommand): boolean =>
  disabledReason !== null && disabledReason !== undefined;
