import type { Application } from '../../application.ts';
import { en } from './en.ts';
import { readStorm } from './read.ts';
import { zh } from './zh.ts';
import { type StormZnode, ZNODES } from './znodes.ts';

/** Storm 1 and 2, usually at `/storm`. ClusterUtils.java defines the paths. */
export const storm = {
  kind: 'storm',
  name: 'Storm',
  parts: [
    'assignments',
    'backpressure',
    'blobstore',
    'blobstoremaxkeysequencenumber',
    'credentials',
    'errors',
    'leader-info',
    'leader-lock',
    'logconfigs',
    'nimbuses',
    'profilerconfigs',
    'secretkeys',
    'storms',
    'supervisors',
    'workerbeats',
  ],
  traces: { marks: [['storms', 'supervisors']] },
  async recognise(_, names) {
    // Releases before 1.0 have neither `nimbuses` nor an election, so their Nimbus would seem to be gone.
    if (!names.has('storms') || !names.has('nimbuses')) return null;
    return names.has('supervisors') && names.has('assignments') ? 'certain' : 'probable';
  },
  read: readStorm,
  columns: { processes: { host: 'text', version: 'text' }, units: { workers: 'count', launched: 'time' } },
  znodes: ZNODES,
  texts: { en: en.texts, zh: zh.texts },
} satisfies Application<StormZnode>;
