// How znodes are stored as files. The rules are those of Solr's `zk upconfig` and `zk downconfig`
// (ZkMaintenanceUtils.java).

/** The file that holds the data of its folder's znode. */
export const DATA_FILE = 'zknode.data';

/**
 * The comment of the archives that an export writes. Their top folder is the exported znode, whatever it holds. If they
 * have masked values, a second line has their `ExportOrigin` as JSON.
 */
export const EXPORT_COMMENT = 'Znodes exported by Vivarium';

/** The folder in which macOS puts the attributes of the files that it packs. */
export const MAC_FOLDER = '__MACOSX';

/** Whether an upload leaves out a file or a folder, with all that it contains. */
export function isHiddenName(name: string): boolean {
  return name.startsWith('.') || name === MAC_FOLDER;
}
