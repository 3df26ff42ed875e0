export { rotatingLookup } from './address-rotation.ts';
export { claimPort, isStranger } from './claimed-ports.ts';
export {
  type ConnectString,
  DEFAULT_CLIENT_PORT,
  formatConnectString,
  formatEndpoint,
  parseConnectString,
  parseSessionTarget,
  withChroot,
  withoutChroot,
} from './connect-string.ts';
export {
  connectionFault,
  type Progress,
} from './connection-cause.ts';
export { type Dialled, dial, dialTls, type Route, socketOf, startTls } from './dial.ts';
export { type HandOverReport, handOver, measureHandOver } from './hand-over.ts';
export type { Endpoint } from './machine/host-list.ts';
export * from './published.ts';
export { readOptions } from './read-options.ts';
export { type BulkOptions, BulkReader, type HoldBack, type Refusal } from './reading/bulk-reader.ts';
export { type Visit, type WalkOptions, walk } from './reading/walk.ts';
export { RelayedSocket } from './relayed-socket.ts';
export { createRequestBytes, setRequestBytes } from './size/request-bytes.ts';
export { checkRequest, fitsRequest, type RequestCheck } from './size/request-limit.ts';
export type { Roster, TrialServer } from './size/roster.ts';
export { isRefusedTrial } from './size/trial.ts';
export { NOT_FORWARDED } from './socks-tunnel.ts';
export { isTunnel, JumpHostError, proxyName, type Tunnel, TunnelError } from './tunnel.ts';
export { oneShotWatch } from './watch-event.ts';
export { explain } from './zookeeper-error.ts';
