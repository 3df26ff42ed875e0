import {
  FAULT_TEXTS,
  type Fault,
  SHELL_LINES_MAX,
  SHELL_READ_MS,
  SHELL_WRITE_MS,
  type ShellLine,
} from '@vivarium/contract';
import { Copy, CornerUpLeft, Eye } from 'lucide-react';
import { memo, type ReactNode } from 'react';
import { UnansweredCommands } from '../../shared/four-letter/unanswered-commands.tsx';
import { ImpactNote } from '../../shared/impact/impact.tsx';
import { Button, IconButton } from '../../shared/ui/controls/button.tsx';
import { ZnodeLink } from '../../shared/ui/links/znode-link.tsx';
import { FaultNote } from '../../shared/ui/notes/fault-note.tsx';
import { copyText } from '../../shared/ui/output/copy.ts';
import { Confirmation, needsConfirmation } from './confirmation.tsx';
import { type ShellTexts, useShellTexts } from './en.ts';
import { JobOfLine, Undo } from './line-effects.tsx';
import css from './shell.module.css';
import { isRunning, type TranscriptEntry } from './shell-store.ts';

export interface EntryProps {
  readonly entry: TranscriptEntry;
  /** Puts a command into the shell's input field. */
  readonly onWrite: (line: string) => void;
}

/** A command with its output. */
export const EntryView = memo(function EntryView({ entry, onWrite }: EntryProps) {
  const t = useShellTexts();
  const { line, result, fault, isAnew, notRun } = entry;
  const lines = withoutFrame(result?.lines ?? []);
  const code = result?.code ?? null;
  const isAsking = needsConfirmation(entry);
  const hasFailed = !isAsking && (fault !== null || (result?.exitCode ?? 0) !== 0);
  // A failure is stated once: by the command's own message, or else by its code.
  const isStated = result?.exitCode === 127 || lines.some(({ stream }) => stream === 'err');
  const failure = !isStated && code !== null && Object.hasOwn(FAULT_TEXTS, code) ? explained(code) : null;
  return (
    <article className={css.entry} data-failed={hasFailed}>
      <header className={css.line}>
        {line === null ? (
          <span className={`row label ${css.typed}`}>
            <Eye size={14} /> {t('watch')}
          </span>
        ) : (
          <>
            <span className={`mono ${css.mark}`} aria-hidden="true">
              &gt;
            </span>
            <code className={`mono ${css.typed}`}>{line}</code>
          </>
        )}
        <EntryToolbar line={line} lines={lines} onWrite={onWrite} />
      </header>
      {isAnew ? <p className="label">{t('sessionAnew')}</p> : null}
      {isRunning(entry) ? <p className="label">{t('running')}</p> : null}
      {entry.impact === undefined ? null : <ImpactNote check={entry.impact} />}
      {isAsking ? <Confirmation entry={entry} /> : <Answer entry={entry} lines={lines} onWrite={onWrite} />}
      {result?.job === undefined && result?.undo !== undefined ? <Undo id={result.undo.id} /> : null}
      {entry.blind?.length ? <UnansweredCommands blind={entry.blind} /> : null}
      {entry.hasBadPipeline ? <p className={css.note}>{t('badPipeline')}</p> : null}
      {result?.cut === 'lines' ? <p className={css.note}>{t('cutLines', { n: SHELL_LINES_MAX })}</p> : null}
      {result?.cut === 'time' ? (
        <p className={css.note}>
          {t('cutTime', { read: SHELL_READ_MS / 1_000, write: SHELL_WRITE_MS / 1_000 })}
        </p>
      ) : null}
      {result !== null && hasFailed && !isStated && failure === null ? (
        <p className={`label ${css.note}`}>{t('exit', { code: result.exitCode })}</p>
      ) : null}
      <FaultNote fault={failure} />
      {isAsking ? null : <FaultNote fault={fault} />}
      {notRun.length === 0 ? null : <NotRun lines={notRun} onWrite={onWrite} />}
    </article>
  );
});

function Answer({ entry, lines, onWrite }: EntryProps & { readonly lines: readonly ShellLine[] }) {
  const t = useShellTexts();
  const { line, result } = entry;
  if (result === null) return null;
  if (result.terminalOnly !== null) {
    return <p className={css.note}>{t('terminalOnly', { command: result.terminalOnly })}</p>;
  }
  if (result.job !== undefined) return <JobOfLine id={result.job} />;
  if (result.exitCode === 127) {
    // After an unknown command, zkCli.sh prints the list of all commands. Show a `help` button instead, so that earlier
    // output stays visible.
    const [command = ''] = line?.trim().split(/\s/, 1) ?? [];
    return (
      <p className={css.note}>
        {t('unknown', { command })}{' '}
        <button type="button" className={`mono ${css.command}`} onClick={() => onWrite('help')}>
          help
        </button>
      </p>
    );
  }
  if (lines.length === 0) return entry.blind ? null : <p className="label">{t('silent')}</p>;
  const isHelp = line?.trim() === 'help';
  // Leave out the line that explains how to start the command in a terminal.
  const shown = isHelp ? lines.filter((each) => !textOf(each).startsWith('ZooKeeper -server ')) : lines;
  return (
    <div className={`mono ${css.answer}`}>
      {shown.map((each, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: printed lines never move.
        <div key={index} className={css.row} data-stream={each.stream}>
          {isHelp ? <HelpLine line={each} onWrite={onWrite} /> : parts(each)}
        </div>
      ))}
    </div>
  );
}

/** Turns paths into links to their znodes. */
function parts(line: ShellLine): ReactNode {
  return line.parts.map((part, index) =>
    typeof part === 'string' ? (
      part
    ) : (
      // biome-ignore lint/suspicious/noArrayIndexKey: the parts of a printed line never move.
      <ZnodeLink key={index} path={part.path}>
        {part.text}
      </ZnodeLink>
    ),
  );
}

/**
 * An entry in the list of commands, with a description in the page's language. A click puts the command into the
 * shell's input field.
 */
function HelpLine({ line, onWrite }: { readonly line: ShellLine } & Pick<EntryProps, 'onWrite'>) {
  const t = useShellTexts();
  const text = textOf(line);
  // Drop zkCli's English comment after `#`, because a translated description is shown instead.
  const [, name, usage] = /^\t(\S+) ?(.*?)(?: # .*)?$/.exec(text) ?? [];
  if (name === undefined) return text;
  const words = helpTexts(t, name);
  return (
    <span className={css.help}>
      <span>
        <button type="button" className={`mono ${css.command}`} onClick={() => onWrite(`${name} `)}>
          {name}
        </button>{' '}
        {usage}
      </span>
      <span className={css.words}>{words}</span>
    </span>
  );
}

function helpTexts(t: ShellTexts, name: string): string {
  const key = `help.${name}`;
  return t(key as Parameters<ShellTexts>[0]) ?? '';
}

function EntryToolbar({
  line,
  lines,
  onWrite,
}: Pick<EntryProps, 'onWrite'> & { readonly line: string | null; readonly lines: readonly ShellLine[] }) {
  const t = useShellTexts();
  const copy = () => copyText(`${lines.map(textOf).join('\n')}\n`, t('copied'));
  return (
    <span className="row">
      {line === null ? null : (
        <IconButton icon={CornerUpLeft} label={t('again')} variant="quiet" onClick={() => onWrite(line)} />
      )}
      {lines.length === 0 ? null : (
        <IconButton icon={Copy} label={t('copy')} variant="quiet" onClick={() => void copy()} />
      )}
    </span>
  );
}

/**
 * Lists the commands that were skipped because an earlier command failed. A button puts them back into the shell's
 * input field.
 */
function NotRun({ lines, onWrite }: { readonly lines: readonly string[] } & Pick<EntryProps, 'onWrite'>) {
  const t = useShellTexts();
  return (
    <div className={css.asks} data-testid="not-run">
      <p>{t('notRun', { n: lines.length })}</p>
      <pre className={`mono ${css.row}`}>{lines.join('\n')}</pre>
      <div>
        <Button onClick={() => onWrite(lines.join('\n'))}>{t('notRun.write')}</Button>
      </div>
    </div>
  );
}

const explained = (code: string): Fault => ({ code, ...FAULT_TEXTS[code as keyof typeof FAULT_TEXTS] });

export function textOf({ parts }: ShellLine): string {
  return parts.map((part) => (typeof part === 'string' ? part : part.text)).join('');
}

/**
 * Removes the `WATCHER::` heading that zkCli.sh prints before each event, and the empty lines around that heading. Also
 * removes session state events (type None).
 */
export function withoutFrame(lines: readonly ShellLine[]): ShellLine[] {
  return lines.filter((line, index) => {
    const text = textOf(line);
    if (text === 'WATCHER::') return false;
    if (
      text === '' &&
      [lines[index - 1], lines[index + 1]].some((each) => each && textOf(each) === 'WATCHER::')
    )
      return false;
    return !/^WatchedEvent state:\w+ type:None /.test(text);
  });
}
