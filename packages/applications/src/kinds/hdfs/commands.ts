import { shellWord } from '@vivarium/jute';

/** Returns the command that lists the state of each NameNode. The root is named after the name service. */
export const statesOf = (root: string): string =>
  `hdfs haadmin -ns ${shellWord(root.slice(root.lastIndexOf('/') + 1))} -getAllServiceState`;
