import type { Catalogue } from '../../shared/i18n/message.ts';
import { createTexts } from '../../shared/i18n/texts.ts';

export const en = {
  title: 'Add an ensemble',
  how: 'Connection details',
  servers: 'Connection string, or the text of a zoo.cfg',
  name: 'Display name (optional)',
  tag: 'Environment tag',
  noTag: 'None',
  user: 'User for digest login (optional)',
  password: 'Password',
  tls: 'The client port uses TLS',
  ca: 'CA certificates of the servers, as PEM',
  own: 'Client certificate with its key, as PEM (optional)',
  kept: 'Vivarium keeps these details in its data folder, in a file that only you can read. The password and the key are never sent back to a page.',
  add: 'Test and add',
  testing: 'Testing…',
  added: 'Added.',
  notAdded: 'Nothing was added, because no server passed all tests.',
  unreadable:
    'No server address recognised. Enter host:port pairs separated by commas, or paste a zoo.cfg that has server lines and a client port.',
  fromFile:
    'This Vivarium server reads the list of ensembles from its configuration file. Add an entry below “ensembles:” there.',
  list: 'Ensembles added on this page',
  remove: 'Remove',
  removeIt: ({ name }) => `Remove ${name}`,
  removeNote:
    'Vivarium disconnects and forgets the connection details. The ensemble itself does not change. Vivarium’s records of the ensemble stay in the data folder.',
  keep: 'Cancel',
} satisfies Catalogue;

export const useAddTexts = createTexts(en, async () => (await import('./add-zh.ts')).zh);
