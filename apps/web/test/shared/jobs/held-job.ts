import { FAULT_TEXTS, type JobView } from '@vivarium/contract';

/** Ada's copy of /a to /b, which waits for approval. */
export const heldJob: JobView = {
  id: 'j1',
  kind: 'copy',
  state: 'waiting',
  who: 'ada',
  path: '/a',
  target: '/b',
  query: null,
  startedAtMs: 0,
  endedAtMs: null,
  done: 0,
  total: null,
  perSecond: 0,
  leftMs: null,
  counts: [],
  items: 0,
  itemsFound: 0,
  digest: null,
  fault: { code: 'APPROVAL_NEEDED', ...FAULT_TEXTS.APPROVAL_NEEDED },
  fileBytes: null,
  canResume: false,
  undo: null,
  plan: { authorId: 'ada', reason: null, ticket: null, untilMs: 0, paths: ['/b'], nodes: 1, counts: [] },
};
