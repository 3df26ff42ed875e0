/** The flags of a command that previews a write, and then asks for it. */
export const WRITE_FLAGS = {
  'dry-run': { help: 'show only the preview' },
  write: { help: 'write without confirmation' },
  unlock: {
    value: 'REASON',
    help: 'unlock a locked ensemble, such as one tagged PROD; the audit log records the reason',
  },
  confirm: { value: 'PATH', help: 'allow writes at and below this protected path' },
  'allow-harmful': { help: 'write even if that would harm a known application, such as Kafka' },
  'allow-unchecked': {
    help: "write values above 1 MiB even if a member's jute.maxbuffer could not be checked",
  },
} as const;
