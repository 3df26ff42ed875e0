/** The fragment of the address of Settings that shows the destinations of alerts. */
export const ALERTS_HASH = 'alerts';
