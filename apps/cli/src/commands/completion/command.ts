import type { Declaration } from '../../flags/command.ts';

export const COMPLETION: Declaration = {
  group: 'other',
  summary: 'print the Tab completion script for bash, zsh or fish',
  usage: ['completion bash|zsh|fish'],
  description: "Prints a script that completes Vivarium's commands, flags and their choices.",
  syntax: 'operands',
  examples: {
    'For bash; then add "source ~/.vivarium.bash" to ~/.bashrc': 'completion bash > ~/.vivarium.bash',
    'For zsh; then add "source ~/.vivarium.zsh" to ~/.zshrc, after compinit':
      'completion zsh > ~/.vivarium.zsh',
    'For fish': 'completion fish > ~/.config/fish/completions/vivarium.fish',
  },
};
