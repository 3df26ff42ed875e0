import type { Declaration } from '../../flags/command.ts';

export const SCHEMA: Declaration = {
  group: 'team',
  summary: "print the configuration file's JSON Schema for editors",
  usage: ['schema > vivarium.schema.json'],
  description: `Prints the configuration file's JSON Schema. Editors with a YAML language server can complete and explain keys
if the file starts with this line:

  # yaml-language-server: $schema=vivarium.schema.json`,
  examples: {
    'Save the schema': 'schema > vivarium.schema.json',
  },
};
