import { type KeyboardEvent, useEffect, useId, useLayoutEffect, useRef, useState } from 'react';
import { useStore } from '../../shared/store.ts';
import { isHome } from '../../shared/wire/address.ts';
import { type Command, pageCommands, recentCommands } from './commands.ts';
import { usePaletteTexts } from './en.ts';
import css from './palette.module.css';
import { isCloseFit, ranked } from './rank.ts';
import { useEnsembleCommands } from './use-ensemble-commands.ts';
import { useFoundRows } from './use-found-rows.ts';
import { useFrameCommands } from './use-frame-commands.ts';
import { usePathRows } from './use-path-rows.ts';

const SHOWN_MAX = 60;

export interface PaletteProps {
  /** Text typed before the palette was open. */
  readonly early: string;
  readonly onClose: () => void;
  readonly onHelp: () => void;
}

/** Finds commands, znodes, sessions and members by name, and completes paths. */
export function Palette({ early, onClose, onHelp }: PaletteProps) {
  const pt = usePaletteTexts();
  const dialog = useRef<HTMLDialogElement>(null);
  const list = useId();
  const [typed, setTyped] = useState(early);
  const [at, setAt] = useState(0);
  const ofFrame = useFrameCommands(onHelp);
  const ofPages = useStore(pageCommands, (now) => now);
  const ensembles = useEnsembleCommands();
  const paths = usePathRows(isHome ? '' : typed);
  const found = useFoundRows(typed);
  const isPath = !isHome && typed.startsWith('/');
  const rows = isPath
    ? paths
    : withFound(
        [...[...ofPages.values()].flat(), ...ofFrame, ...ensembles],
        found,
        typed.replace(/^>\s*/, ''),
      );
  // Open the dialog before the next key event, so that letters typed right after Ctrl+K reach its text field.
  useLayoutEffect(() => {
    if (dialog.current !== null && !dialog.current.open) dialog.current.showModal();
  }, []);
  const cursor = Math.min(at, rows.length - 1);
  const run = (row: Command | undefined) => {
    if (row === undefined || isBlocked(row)) return;
    recentCommands.used(row.id);
    onClose();
    row.run();
  };
  const onKey = (event: KeyboardEvent) => {
    // Ignore key events during an IME composition.
    if (event.nativeEvent.isComposing || event.keyCode === 229) return;
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step !== undefined) setAt((cursor + step + rows.length) % Math.max(1, rows.length));
    else if (event.key === 'Enter') run(rows[cursor]);
    else if (event.key === 'Tab' && isPath) setTyped(rows[Math.max(cursor, 1)]?.id ?? typed);
    else return;
    event.preventDefault();
  };
  return (
    // Esc fires `cancel` at once and `close` later. Unmount on `cancel`, so that the late `close` event cannot close a
    // palette that the user has reopened in the meantime.
    <dialog
      ref={dialog}
      className={css.palette}
      aria-label={pt('label')}
      onCancel={(event) => {
        // Close the dialog before it is removed, so that the browser returns the focus to where it was.
        event.currentTarget.close();
        onClose();
      }}
      onClose={onClose}
    >
      <input
        className={css.input}
        role="combobox"
        aria-expanded="true"
        aria-controls={list}
        aria-activedescendant={cursor < 0 ? undefined : `${list}-${cursor}`}
        aria-label={pt('placeholder')}
        placeholder={pt('placeholder')}
        value={typed}
        spellCheck={false}
        autoCapitalize="off"
        autoComplete="off"
        onChange={(event) => {
          setTyped(event.target.value);
          setAt(0);
        }}
        onKeyDown={onKey}
      />
      <div role="listbox" id={list} aria-label={pt('label')} className={css.rows}>
        {rows.map((row, index) => (
          <Row
            key={row.id}
            id={`${list}-${index}`}
            row={row}
            isAt={index === cursor}
            onRun={() => run(row)}
          />
        ))}
      </div>
      <p className={`label ${css.foot}`} role="status">
        {rows.length === 0 ? pt('none') : `${pt('rows', { n: rows.length })} · ${pt('does')}`}
      </p>
    </dialog>
  );
}

/** Orders the results: commands that match closely, then znodes and sessions, then fuzzy matches of commands. */
function withFound(all: readonly Command[], found: readonly Command[], typed: string): readonly Command[] {
  const commands = ranked(all, typed, recentCommands.get()).slice(0, SHOWN_MAX);
  const close = commands.filter(({ text }) => isCloseFit(text, typed));
  return [...close, ...found, ...commands.slice(close.length)];
}

interface RowProps {
  readonly id: string;
  readonly row: Command;
  readonly isAt: boolean;
  readonly onRun: () => void;
}

function Row({ id, row, isAt, onRun }: RowProps) {
  const ref = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (isAt) ref.current?.scrollIntoView({ block: 'nearest' });
  }, [isAt]);
  const note = row.block ?? row.note;
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the input handles the keyboard.
    // biome-ignore lint/a11y/useFocusableInteractive: aria-activedescendant of the input refers to it.
    <div
      ref={ref}
      id={id}
      role="option"
      aria-selected={isAt}
      aria-disabled={isBlocked(row)}
      className={css.row}
      onClick={onRun}
    >
      <span className={row.id.startsWith('/') ? 'mono' : undefined}>{row.text}</span>
      {note === undefined || note === null ? null : <span className={css.note}>{note}</span>}
      {row.keys === undefined ? null : <kbd className={css.keys}>{row.keys}</kbd>}
    </div>
  );
}

const isBlocked = ({ block }: Command): boolean => block !== null && block !== undefined;
