export { contentOf, type Decoded, decode, isEncoded, STEPS_MAX, UNPACKED_MAX } from './chain.ts';
export { latin1, utf8 } from './charsets.ts';
export { isZlib } from './deflate.ts';
export { isText } from './detect.ts';
export type { Bytes } from './layer.ts';
export { type ProtobufField, protobufBytes, readProtobuf } from './protobuf.ts';
export { hbaseHeaderBytes, STEPS, type Step } from './steps.ts';
