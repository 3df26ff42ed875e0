// How znodes are stored as files. The rules are those of Solr's `zk upconfig` and `zk downconfig`
// (ZkMaintenanceUtils.java).

/** The file that holds the data of its folder's znode. */
export const DATA_FILE = 'zknode.data';

/**
 * The comment of the archives that an export writes. Their top folder is the exported znode, whatever it holds. If they
 * have masked values, a second line has their `ExportOrigin` as JSON.
 */
export const EXPORT_COMMENT = 'Znodes exported by Vivarium';

/** The third line of that comment, if the archive lacks znodes of its subtree. */
export const PARTIAL_COMMENT = 'partial';

/** The file with which `vivarium export` marks such a directory. */
export const PARTIAL_FILE = '.vivarium-partial';

export const FILE_NAME_BYTES_MAX = 255;

/** The folder in which macOS puts the attributes of the files that it packs. */
export const MAC_FOLDER = '__MACOSX';

/** Whether an upload leaves out a file or a folder, with all that it contains. */
export function isHiddenName(name: string): boolean {
  return name.startsWith('.') || name === MAC_FOLDER;
}

/** Whether a directory can have a file that an upload takes for a znode with this name. */
export function isUploadedName(name: string): boolean {
  const isSpecial = isHiddenName(name) || name === DATA_FILE || name.includes('\\');
  return !isSpecial && Buffer.byteLength(name) <= FILE_NAME_BYTES_MAX;
}
