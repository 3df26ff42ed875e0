import type { ZnodeKind } from '../../application.ts';
import { BREADCRUMB, LOCK } from '../hadoop-elector.ts';
import { removeApplication } from './commands.ts';

/** The default place of the state of ZKRMStateStore.java, seen from the election. */
const STORE = '../../rmstore/ZKRMStateRoot';

export const znodes = {
  lock: { path: LOCK, risk: 'harmful' },
  breadcrumb: { path: BREADCRUMB, risk: 'harmful' },
  root: { path: '', risk: 'harmful' },
  application: {
    path: `${STORE}/RMAppRoot/:application`,
    risk: 'harmful',
    command: ({ application = '' }) => removeApplication(application),
  },
  // An application's record holds its tokens and its environment.
  applications: { path: `${STORE}/RMAppRoot/**`, risk: 'harmful', secret: '/**/ZKRMStateRoot/RMAppRoot' },
  tokens: {
    path: `${STORE}/RMDTSecretManagerRoot/**`,
    risk: 'harmful',
    secret: '/**/ZKRMStateRoot/RMDTSecretManagerRoot',
  },
  masterKeys: {
    path: `${STORE}/AMRMTokenSecretManagerRoot/**`,
    risk: 'harmful',
    secret: '/**/ZKRMStateRoot/AMRMTokenSecretManagerRoot',
  },
  proxyKey: { path: `${STORE}/ProxyCARoot/**`, risk: 'harmful', secret: '/**/ProxyCARoot/caPrivateKey' },
  epoch: { path: `${STORE}/EpochNode`, risk: 'harmful' },
  store: { path: '../../rmstore/**', risk: 'harmful' },
} satisfies Record<string, ZnodeKind>;

export type YarnZnode = keyof typeof znodes;
