import type { EmbeddedEnsemble } from '@vivarium/host';
import { expect, it } from 'vitest';
import { embeddedWatch } from '../../../src/source/ensemble/settings/watch-settings.ts';
import { EnsembleViewModel } from '../../../src/source/ensemble/views/view-model.ts';

it.each([
  ['local · 1 embedded', ['voter'], { voters: 1, observers: 0 }],
  ['local · 3+1 embedded', ['voter', 'voter', 'voter', 'observer'], { voters: 3, observers: 1 }],
])('sends facts beside the label "%s" and beside the poll commands', (label, roles, embeddedSize) => {
  const members = roles.map((role, index) => ({ sid: index + 1, role, clientPort: 0 }));
  const watched = embeddedWatch({ members } as unknown as EmbeddedEnsemble, 'history');
  const poll = { command: 'srvr and mntr', commands: ['srvr', 'mntr'] };
  expect(new EnsembleViewModel(watched, 0).view()).toMatchObject({ label, embeddedSize, poll });
});
