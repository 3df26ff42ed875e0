import type { ZnodeKind } from '../../application.ts';
import { dropInstance, dropResource } from './commands.ts';

export const ZNODES = {
  root: { path: '', risk: 'harmful' },
  ideal: {
    path: 'IDEALSTATES/:resource',
    risk: 'harmful',
    command: ({ root = '/', resource = '' }) => dropResource(root, resource),
  },
  view: { path: 'EXTERNALVIEW/:resource', risk: 'harmful' },
  live: { path: 'LIVEINSTANCES/:instance', risk: 'harmful' },
  instance: {
    path: 'INSTANCES/:instance',
    risk: 'harmful',
    command: ({ root = '/', instance = '' }) => dropInstance(root, instance),
  },
  current: { path: 'INSTANCES/:instance/CURRENTSTATES/**', risk: 'harmful' },
  messages: { path: 'INSTANCES/:instance/MESSAGES/**', risk: 'harmful' },
  statusUpdates: { path: 'INSTANCES/:instance/STATUSUPDATES/*/**', risk: 'safe' },
  errors: { path: 'INSTANCES/:instance/ERRORS/*/**', risk: 'safe' },
  leader: { path: 'CONTROLLER/LEADER', risk: 'rebuilt' },
  pause: { path: 'CONTROLLER/PAUSE', risk: 'harmful' },
  maintenance: { path: 'CONTROLLER/MAINTENANCE', risk: 'harmful' },
  configs: { path: 'CONFIGS/**', risk: 'harmful' },
  stateModels: { path: 'STATEMODELDEFS/**', risk: 'harmful' },
  store: { path: 'PROPERTYSTORE/**', risk: 'harmful' },
  folder: { path: '*', risk: 'harmful' },
} satisfies Record<string, ZnodeKind>;

export type HelixZnode = keyof typeof ZNODES;
