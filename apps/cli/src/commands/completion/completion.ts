import { shellWord } from '@vivarium/jute';
import type { Declaration, Input } from '../../flags/command.ts';
import { type Flag, placeholderOf, spelling } from '../../flags/flag.ts';
import { UsageError } from '../../flags/usage-error.ts';
import type { Terminal } from '../../terminal/terminal.ts';

interface Completed {
  readonly name: string;
  readonly summary: string;
  /** The words that may follow the name, such as `add` and `list`. */
  readonly verbs: readonly string[];
  readonly flags: readonly (Flag & { readonly word: string; readonly hasValue: boolean })[];
}

function completedOf([name, { summary, usage, flags = {} }]: [string, Declaration]): Completed {
  const verbs = usage.flatMap(
    (form) => /^\S+ (?:\[[^\]]*\] )?\{?([a-z][a-z|-]*)/.exec(form)?.[1]?.split('|') ?? [],
  );
  const all = Object.entries<Flag>({ ...flags, help: { help: 'show the options and examples' } })
    // A flag such as -Dkey=value is only a pattern.
    .filter(([flag]) => !flag.includes('='))
    .map(([word, flag]) => ({
      ...flag,
      word: spelling(word),
      help: flag.help.replace(/(?:;|\.| \(|:) .*|\s\(.*/, ''),
      hasValue: placeholderOf(flag) !== undefined,
    }));
  return { name, summary, verbs: [...new Set(verbs)], flags: all };
}

function bash(commands: readonly Completed[]): string {
  const cases = commands.map(({ name, verbs, flags }) => {
    const values = flags.flatMap(({ word, choices = [], hasValue }) =>
      hasValue ? `      ${word}) words='${choices.join(' ')}' ;;` : [],
    );
    const others = `if [[ $current == -* ]]; then words='${flags.map(({ word }) => word).join(' ')}'; elif ((COMP_CWORD == 2)); then words='${verbs.join(' ')}'; fi`;
    return [`    ${name}) case $previous in`, ...values, `      *) ${others} ;;`, '    esac ;;'].join('\n');
  });
  return `_vivarium() {
  local current=\${COMP_WORDS[COMP_CWORD]} previous=\${COMP_WORDS[COMP_CWORD-1]} words=
  if ((COMP_CWORD == 1)); then words='${commands.map(({ name }) => name).join(' ')} --help --version'
  else case \${COMP_WORDS[1]} in
${cases.join('\n')}
  esac; fi
  COMPREPLY=($(compgen -W "$words" -- "$current"))
}
complete -o default -F _vivarium vivarium`;
}

function zsh(commands: readonly Completed[]): string {
  const cases = commands.map(({ name, verbs, flags }) => {
    const specs = flags.map(({ word, help, choices, hasValue, multiple }) => {
      const value = hasValue ? `:value:${choices ? `(${choices.join(' ')})` : '_files'}` : '';
      return `${multiple ? '*' : ''}${word}[${help.replace(/[[\]\\]/g, '\\$&')}]${value}`;
    });
    const verb = verbs.length > 0 ? [`1:action:(${verbs.join(' ')})`] : [];
    return `    ${name}) _arguments ${[...specs, ...verb, '*:file:_files'].map(shellWord).join(' \\\n      ')} ;;`;
  });
  return `#compdef vivarium
_vivarium() {
  if ((CURRENT == 2)); then
    local -a names=(${commands.map(({ name, summary }) => shellWord(`${name}:${summary}`)).join('\n      ')})
    _describe command names
    return
  fi
  shift words
  ((CURRENT--))
  case $words[1] in
${cases.join('\n')}
  esac
}
if [[ $funcstack[1] == _vivarium ]]; then _vivarium "$@"; else compdef _vivarium vivarium; fi`;
}

function fish(commands: readonly Completed[]): string {
  const quoted = (text: string): string => `'${text.replace(/['\\]/g, '\\$&')}'`;
  const lines = commands.flatMap(({ name, summary, verbs, flags }) => [
    `-n '__vivarium_at 1' -f -a ${name} -d ${quoted(summary)}`,
    ...(verbs.length > 0
      ? [`-n '__vivarium_at 2; and __vivarium_in ${name}' -f -a '${verbs.join(' ')}'`]
      : []),
    ...flags.map(({ word, help, choices, hasValue }) => {
      const value = choices ? ` -x -a '${choices.join(' ')}'` : ' -r';
      const flag = word.startsWith('--') ? `-l ${word.slice(2)}` : `-o ${word.slice(1)}`;
      return `-n '__vivarium_in ${name}' ${flag}${hasValue ? value : ''} -d ${quoted(help)}`;
    }),
  ]);
  return `function __vivarium_at
  test (count (commandline -opc)) -eq $argv[1]
end
function __vivarium_in
  set -l words (commandline -opc)
  test "$words[2]" = $argv[1]
end
${lines.map((line) => `complete -c vivarium ${line}`).join('\n')}`;
}

const SCRIPTS = new Map(Object.entries({ bash, zsh, fish }));

export const completer = (commands: Readonly<Record<string, Declaration>>) => ({
  async run({ operands: [shell = '', ...more] }: Input, terminal: Terminal): Promise<number> {
    const script = SCRIPTS.get(shell);
    if (script === undefined || more.length > 0) throw new UsageError('specify the shell: bash, zsh or fish');
    terminal.write(`${script(Object.entries(commands).map(completedOf))}\n`);
    return 0;
  },
});
