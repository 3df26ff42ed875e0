import type { FastifyPluginAsyncTypebox } from '@fastify/type-provider-typebox';
import {
  demoPauseBody,
  demoRemoveBody,
  demoSwitchBody,
  demoView,
  lastScenario,
  scenarioBody,
  scenarioView,
} from '@vivarium/contract';
import type { Deps } from '../../main/deps.ts';
import { authorOf } from './author-of.ts';

/** Routes /api/demo, which controls the demo clients and scenarios of an embedded ensemble. */
export const demoRoutes =
  (deps: Deps): FastifyPluginAsyncTypebox =>
  async (app) => {
    const operate = { right: 'operate' } as const;
    const view = { right: 'view' } as const;
    app.get('', { config: view, schema: { response: { 200: demoView } } }, async () => deps.demo.view());
    app.post(
      '/switch',
      { config: operate, schema: { body: demoSwitchBody, response: { 200: demoView } } },
      (request) => deps.demo.switch(request.body, authorOf(request)),
    );
    app.post(
      '/pause',
      { config: operate, schema: { body: demoPauseBody, response: { 200: demoView } } },
      (request) => deps.demo.pause(request.body, authorOf(request)),
    );
    app.post(
      '/remove',
      { config: operate, schema: { body: demoRemoveBody, response: { 200: demoView } } },
      (request) => deps.demo.remove(request.body, authorOf(request)),
    );
    app.get('/scenario', { config: view, schema: { response: { 200: lastScenario } } }, async () => ({
      run: deps.demo.scenario(),
    }));
    app.post(
      '/scenario',
      { config: operate, schema: { body: scenarioBody, response: { 200: scenarioView } } },
      (request) => deps.demo.perform(request.body.scenario, authorOf(request)),
    );
  };
