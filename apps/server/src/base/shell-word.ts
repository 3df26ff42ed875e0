export { shellWord } from '@vivarium/base';
