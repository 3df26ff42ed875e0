export { syncDirectory } from '@vivarium/platform';
