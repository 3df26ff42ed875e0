import type { ZnodeKind } from '../../application.ts';

export const ZNODES = {
  root: { path: '', risk: 'harmful' },
  mappings: { path: 'mapping', risk: 'harmful' },
  mapping: { path: 'mapping/:service', risk: 'harmful' },
  metadata: { path: 'metadata/**', risk: 'harmful' },
  config: { path: 'config/**', risk: 'harmful' },
  instance: { path: '../services/:application/*:*', risk: 'harmful' },
  providers: { path: ':service/providers', risk: 'harmful' },
  provider: { path: ':service/providers/*', risk: 'harmful' },
  consumers: { path: ':service/consumers/**', risk: 'rebuilt' },
  configurators: { path: ':service/configurators/**', risk: 'harmful' },
  routers: { path: ':service/routers/**', risk: 'harmful' },
  groupInstance: { path: ':application/*:*', risk: 'harmful' },
  service: { path: ':service', risk: 'harmful' },
} satisfies Record<string, ZnodeKind>;

export type DubboZnode = keyof typeof ZNODES;
