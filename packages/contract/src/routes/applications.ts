import { presentOrPast } from '../activity/past.ts';
import {
  applicationDetails,
  applicationQuery,
  applicationRowsQuery,
  backlogRows,
  forgetBody,
  meaningQuery,
  processRows,
  unforgetBody,
  unitRows,
  znodeImpact,
} from '../applications/application-page.ts';
import { applicationList } from '../applications/applications.ts';
import type { RouteTable } from './route.ts';

/** The applications that use the ensemble, recognized by the layout of their znodes. */
export const applicationsRoutes = {
  'GET /api/applications': {
    right: 'view',
    query: presentOrPast,
    response: applicationList,
    isOnFirstScreen: true,
  },
  'GET /api/applications/details': { right: 'view', query: applicationQuery, response: applicationDetails },
  'GET /api/applications/processes': { right: 'view', query: applicationRowsQuery, response: processRows },
  'GET /api/applications/units': { right: 'view', query: applicationRowsQuery, response: unitRows },
  'GET /api/applications/backlogs': { right: 'view', query: applicationRowsQuery, response: backlogRows },
  'GET /api/applications/meaning': { right: 'view', query: meaningQuery, response: znodeImpact },
  'POST /api/applications/forget': { right: 'operate', body: forgetBody, response: applicationDetails },
  'POST /api/applications/unforget': { right: 'operate', body: unforgetBody, response: unforgetBody },
} satisfies RouteTable;
