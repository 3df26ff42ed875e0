import type { Declaration } from '../../flags/command.ts';

export const FLAGS = {
  offline: { help: 'do not connect to the ensembles to check that masked and protected paths exist' },
} as const;

export const CHECK: Declaration = {
  group: 'team',
  summary: 'validate the configuration file for "vivarium serve"',
  usage: ['check [FILE] [--offline]'],
  description: `Validates FILE for "vivarium serve" and lists each ensemble's safeguards. Errors include the line, column and fix.
Secrets and certificates missing from this machine are reported but are not errors. Warnings mark likely mistakes
that do not prevent startup.
Without FILE, it checks the "vivarium serve" environment variables and prints the equivalent file, without secrets.`,
  flags: FLAGS,
  exitCodes: `0 if there are no errors, even with warnings; 1 otherwise.`,
  syntax: 'operands',
  examples: {
    'Validate a file in CI': 'check vivarium.yaml --offline',
  },
};
