import type { Application } from '../../application.ts';
import { en } from './en.ts';
import { readHelix } from './read.ts';
import { zh } from './zh.ts';
import { type HelixZnode, ZNODES } from './znodes.ts';

/** A Helix cluster, such as Pinot's. PropertyPathBuilder.java defines the paths. */
export const helix = {
  kind: 'helix',
  name: 'Helix',
  parts: [
    'CONFIGS',
    'CONTROLLER',
    'CUSTOMIZEDVIEW',
    'EXTERNALVIEW',
    'IDEALSTATES',
    'INSTANCES',
    'LIVEINSTANCES',
    'PROPERTYSTORE',
    'STATEMODELDEFS',
    'TARGETEXTERNALVIEW',
  ],
  traces: { marks: [['IDEALSTATES', 'LIVEINSTANCES']] },
  async recognise(_, names) {
    const found = ['IDEALSTATES', 'LIVEINSTANCES', 'EXTERNALVIEW', 'CONTROLLER'].filter((each) =>
      names.has(each),
    );
    return found.length === 4 ? 'certain' : found.length === 3 ? 'probable' : null;
  },
  read: readHelix,
  columns: { processes: { version: 'text' }, units: { states: 'text' } },
  namedByData: ['helixController'],
  znodes: ZNODES,
  texts: { en: en.texts, zh: zh.texts },
} satisfies Application<HelixZnode>;
