export { type Catalogue, type Fill, type Message, translate } from '@vivarium/base';
