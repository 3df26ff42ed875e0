export { apiError, badUpload, FaultError, faultOf, noRight, tooLarge, unconfirmed } from './faults.ts';
export { inParallel } from './in-parallel.ts';
export { isNewer, type JsonObject, parseObject } from './json.ts';
export {
  accessOf,
  type Counted,
  givenBelow,
  type LineName,
  lineName,
  sequenceCounterOf,
  storedCounterOf,
} from './line-name.ts';
export { type SampleRetention, Samples, type TimedSample } from './samples.ts';
export {
  type ByLanguage,
  bytes,
  count,
  createLocalizer,
  type FindingText,
  plain,
  plural,
  reasonText,
  span,
  type TextLanguage,
} from './texts.ts';
export { dueIn, type Trend, Trends } from './trends.ts';
