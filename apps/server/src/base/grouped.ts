export { grouped } from '@vivarium/base';
