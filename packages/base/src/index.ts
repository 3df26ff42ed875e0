export {
  causeSentence,
  faultText,
  hasLeaderStayed,
  hasLostQuorum,
  isSuperseded,
  listNames,
  type NameOf,
  recordedNames,
} from './ensemble/cause-sentence.ts';
export { formatElapsed } from './ensemble/elapsed.ts';
export { type ElectionRow, electionRows, outageRow } from './ensemble/election-rows.ts';
export { enHistoryMessages } from './ensemble/history-messages.ts';
export { laterOutageMs, otherOutages } from './ensemble/listed-outages.ts';
export { enEnsembleMessages } from './ensemble/messages.ts';
export {
  boundsText,
  electedOutageText,
  estimateText,
  lastedText,
  outageText,
} from './ensemble/outage-text.ts';
export { diagramNames, type Shorten, shortenerOf, shortNameIn, shortNames } from './ensemble/short-names.ts';
export { stateMessages } from './ensemble/state-messages.ts';
export { enStopMessages, judgedEnsemble, stopAdviceOf } from './ensemble/stop-advice.ts';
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
export { type Catalogue, type Fill, type Message, translate } from './message.ts';
export { blindText, FOUR_LETTER_EN, joinBlind } from './messages/four-letter.ts';
export { holdTimeText, RECIPE_EN } from './messages/recipes.ts';
export { isOfOwners, isWhole, listLimits, noMatchText, provesEnd, SESSION_EN } from './messages/sessions.ts';
export { SPAN_EN, spanText } from './messages/span-text.ts';
export { UNDO_EN, UNDO_JOB_EN, undoWriteCount, undoWritesText } from './messages/undo.ts';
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
