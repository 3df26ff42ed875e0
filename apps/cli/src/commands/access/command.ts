import type { Declaration } from '../../flags/command.ts';

export const FLAGS = {
  config: { value: 'FILE', help: 'the configuration file' },
  group: { value: 'NAME', multiple: true, help: "add a group to those from the user's last sign-in" },
} as const;

export const ACCESS: Declaration = {
  group: 'team',
  summary: "explain a user's permissions on a team server",
  usage: ['access explain USER [PERMISSION] [ENSEMBLE] [PATH] --config FILE'],
  description: `Explains why a user is allowed or denied an action, showing the matching name or group, line, role and path.
Without PERMISSION, it lists the user's permissions. The Access page shows the same information.

  USER            user name as in FILE, such as local:ada or just ada
  PERMISSION      one of view, edit, operate, maintain, inspect, connections, export,
                  unlock, reveal, audit, admin, backup
  ENSEMBLE        ensemble name (default: the first in FILE)`,
  flags: FLAGS,
  exitCodes: `0 if allowed, 1 otherwise.`,
  syntax: 'operands',
  examples: {
    'Explain whether a user may edit a path': 'access explain ada edit prod /app --config vivarium.yaml',
  },
};
