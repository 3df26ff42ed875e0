/**
 * Texts of the faults that the page reports when it gets none from the server. They are a module of their own, so that
 * the first screen does not load the texts of all faults.
 */
export const CALL_FAULT_TEXTS = {
  UNREACHABLE: {
    meaning: 'The Vivarium server does not answer.',
    next: 'Check that Vivarium is still running; this page reconnects by itself. A write that was under way may have been applied.',
  },
  PROXY_NO_WEBSOCKET: {
    meaning:
      'Vivarium answers, but its WebSocket does not open, so this page gets no updates and is read-only. A proxy probably does not forward WebSockets.',
    next: 'In nginx, add `proxy_http_version 1.1; proxy_set_header Upgrade $http_upgrade; proxy_set_header Connection $http_connection;`',
  },
  PROXY_BODY_LIMIT: {
    meaning: 'A proxy in front of Vivarium refused this request as too large. Nothing was written.',
    next: 'Lift its limit, because Vivarium has its own. In nginx, set `client_max_body_size 0;`',
  },
  WRITE_CANCELED: {
    meaning: 'You canceled the write, so nothing was changed.',
    next: 'Try again when you are ready.',
  },
  PROXY_TIMEOUT: {
    meaning: 'A proxy stopped waiting for Vivarium’s answer. A write may still have been applied.',
    next: 'Check the result before you retry. If Vivarium is running, raise the proxy’s timeout. In nginx, set `proxy_read_timeout 1h;`',
  },
  INTERNAL: {
    meaning: 'The Vivarium server had an internal error.',
    next: 'See its output for details. No write was confirmed.',
  },
} as const;
