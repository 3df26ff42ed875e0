// A module of its own, so that a session that connects does not load the diagnosis.
export { explainConnection } from '@vivarium/server';
