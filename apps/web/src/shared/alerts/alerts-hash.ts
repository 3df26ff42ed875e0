/** The fragment of the address of Settings that opens the Alerts tab. */
export const ALERTS_HASH = 'alerts';
