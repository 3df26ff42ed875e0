/** Flags that tell `vivarium account` and `vivarium token` where the server's data directory is. */
export const STORE_FLAGS = {
  config: {
    value: 'FILE',
    help: 'server configuration (default: environment variables if set, otherwise vivarium.yaml)',
  },
  data: { value: 'DIR', help: 'server data directory, instead of --config' },
} as const;
