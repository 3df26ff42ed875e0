export {
  bytes,
  count,
  type Language,
  type Local,
  many,
  plain,
  reasonText,
  sayIn,
  span,
  type Wording,
} from '@vivarium/base';
