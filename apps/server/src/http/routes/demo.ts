import type { DemoRunner } from '../../features/demo/demo-runner.ts';
import { authorOf } from './author-of.ts';
import { implementRoutes, type Routes } from './implement.ts';

export const demoRoutes = ({ demo }: { readonly demo: DemoRunner }): Routes =>
  implementRoutes('demo', {
    'GET /api/demo': () => demo.view(),
    'POST /api/demo/switch': (request) => demo.switch(request.body, authorOf(request)),
    'POST /api/demo/pause': (request) => demo.pause(request.body, authorOf(request)),
    'POST /api/demo/remove': (request) => demo.remove(request.body, authorOf(request)),
    'GET /api/demo/scenario': () => ({ run: demo.scenario() }),
    'POST /api/demo/scenario': (request) => demo.perform(request.body.scenario, authorOf(request)),
  });
