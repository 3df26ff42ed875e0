export { inParallel } from '@vivarium/base';
