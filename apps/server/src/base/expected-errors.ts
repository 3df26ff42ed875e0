export { hasCode, MISSING, nullIf } from '@vivarium/platform';
