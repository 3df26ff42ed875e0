/**
 * Texts of the faults that the page reports when it gets none from the server. They are a module of their own, so that
 * the first screen does not load the texts of all faults.
 */
export const CALL_FAULT_TEXTS = {
  UNREACHABLE: {
    meaning: 'The Vivarium server is not responding.',
    next: 'Check that Vivarium is still running. This page will reconnect automatically. A write in progress may have been applied.',
  },
  PROXY_NO_WEBSOCKET: {
    meaning:
      'Vivarium is responding, but its WebSocket did not open, so this page is read-only and not updating. A proxy is probably not forwarding WebSockets.',
    next: 'In nginx, add `proxy_http_version 1.1; proxy_set_header Upgrade $http_upgrade; proxy_set_header Connection $http_connection;`',
  },
  PROXY_BODY_LIMIT: {
    meaning: 'A proxy in front of Vivarium rejected this request as too large. Nothing was written.',
    next: 'Remove the proxy’s limit; Vivarium enforces its own. In nginx, set `client_max_body_size 0;`',
  },
  WRITE_CANCELED: {
    meaning: 'You canceled the write, so nothing was changed.',
    next: 'Try again when you are ready.',
  },
  PROXY_TIMEOUT: {
    meaning: 'A proxy timed out waiting for Vivarium. A write may still have been applied.',
    next: 'Check the result before you retry. If Vivarium is running, raise the proxy’s timeout. In nginx, set `proxy_read_timeout 1h;`',
  },
  INTERNAL: {
    meaning: 'The Vivarium server had an internal error.',
    next: 'Check the server’s output for details. No write was confirmed.',
  },
} as const;
