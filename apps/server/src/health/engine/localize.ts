import { createLocalizer } from '@vivarium/base';
import { en } from './en.ts';
import { zh } from './zh.ts';

/** Renders the texts that belong to no topic: why a fact is missing, coverage, and the frame of a report. */
export const localizeCommon = createLocalizer({ en, zh });
