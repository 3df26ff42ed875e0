import Type, { type Static } from 'typebox';
import { moment } from '../activity/past.ts';
import { EXCLUDE_PATTERNS_MAX, IMPORT_SOURCES_MAX } from '../limits.ts';
import { noExtraKeys, orNull, sessionName, wallMs, znodePath } from '../scalars.ts';
import { childSelection, selectedPaths, selectionMarks } from '../tree/children.ts';
import { aclView, statView } from '../tree/node.ts';
import { writeGuard } from '../writes/guard.ts';
import { createKind } from '../writes/write.ts';
import { planTicks } from './plan-ticks.ts';

/** The first line of an export. */
export const textExportHead = Type.Object(
  {
    format: Type.Literal('vivarium-znodes'),
    version: Type.Literal(2),
    /** Root of the exported subtree; every path starts with it. */
    root: znodePath,
    connection: Type.String(),
    atMs: wallMs,
  },
  noExtraKeys,
);
export type TextExportHead = Static<typeof textExportHead>;

/** A line of an export: one znode. Readers must ignore unknown fields. */
export const textExportedNode = Type.Object({
  path: znodePath,
  /**
   * The data, if it is valid text; otherwise the data is in `base64`. If both fields are absent, the node's data is
   * null, which differs from `""`.
   */
  text: Type.Optional(Type.String()),
  base64: Type.Optional(Type.String()),
  /** `scheme:id:permissions`, such as `world:anyone:cdrwa`. */
  acl: Type.Array(Type.String()),
  /** Absent if unknown: clients cannot distinguish containers and TTL nodes from persistent nodes. */
  kind: Type.Optional(createKind),
  ttlMs: Type.Optional(Type.Integer()),
  /** The session that owned an ephemeral node; an import cannot restore the node for that session. */
  ephemeralOwner: Type.Optional(sessionName),
  stat: Type.Optional(statView),
});
export type TextExportedNode = Static<typeof textExportedNode>;

/** Last line of an export. A file without it is truncated. */
export const exportTail = Type.Object(
  {
    end: Type.Literal(true),
    nodes: Type.Integer(),
    /** Paths that could not be read, with their error codes. */
    missed: Type.Array(Type.Tuple([Type.String(), Type.String()])),
    /** Set if only selected znodes of the subtree were exported. */
    isPartial: Type.Optional(Type.Literal(true)),
    /** Patterns of the subtrees that were left out on purpose, relative to the root. */
    excludePatterns: Type.Optional(Type.Array(Type.String())),
  },
  noExtraKeys,
);
export type ExportTail = Static<typeof exportTail>;

/**
 * Starts an `export` job. Its `counts` are: nodes, bytes, missed. The file can be downloaded from /api/jobs/file.
 * It also counts secrets (the masked values and known secrets that the file contains) and excluded (subtrees).
 * The job is partly done if it has missed a znode other than the servers' own, or the hashes of an ACL.
 *
 * A ZIP export also counts and lists: skipped (ephemeral nodes), withoutAcl (the ACL is not open), withoutKind (known
 * containers and TTL nodes), hiddenName (an import of the archive would skip the znode), badFileName (some systems
 * cannot unpack it; the `detail` is longName, windowsName or sameName).
 *
 * Without `dropAcls`, it misses each value whose ACL is unknown (aclUnknown), or is neither readable by everyone nor
 * inherited from the root (aclRestricted). It is also partly done if not everyone may read the root (`withoutAcl`, rootRestricted).
 */
export const exportBody = Type.Object(
  {
    path: znodePath,
    /** Default: `jsonl`. `zip` has a file for each znode, as Solr's `zk downconfig` writes them. */
    format: Type.Optional(Type.Union([Type.Literal('jsonl'), Type.Literal('zip')])),
    /** With `zip`: leaves out masked values and known secrets, whatever the role. */
    withoutSecrets: Type.Optional(Type.Boolean()),
    /** With `zip`: stores restricted values too, although the archive cannot hold their ACLs. */
    dropAcls: Type.Optional(Type.Boolean()),
    /** Subtrees that an import of the file neither writes nor prunes: full paths, relative paths or names, with wildcards. */
    exclude: Type.Optional(
      Type.Array(Type.String({ minLength: 1, maxLength: 1_024 }), { maxItems: EXCLUDE_PATTERNS_MAX }),
    ),
    /** Format version of a `jsonl` file. Only the current one is written. */
    version: Type.Optional(Type.Literal(2)),
    /** Exports from an earlier tree. Digest ids have their hashes only where the connection has the admin permission. */
    at: Type.Optional(moment),
    /** Exports only these children of `path`, with their descendants. */
    selection: Type.Optional(childSelection),
    /** Exports only these subtrees, with their ancestors up to `path`. */
    paths: Type.Optional(selectedPaths),
    marks: Type.Optional(selectionMarks),
    /** Exports only the znodes of this `cleanupPlan` job, with their ancestors up to `path`. */
    plan: Type.Optional(Type.String({ pattern: '^[a-z0-9-]{1,40}$' })),
  },
  noExtraKeys,
);
export type ExportBody = Static<typeof exportBody>;

/** Formats that can be imported; most are named after the program that writes them. */
export const importFormat = Type.Union([
  Type.Literal('vivarium'),
  Type.Literal('zkui'),
  Type.Literal('zoonavigator'),
  Type.Literal('zk-shell'),
  Type.Literal('zoocreeper'),
  /** A plain tree of keys and values, without ACLs or other ZooKeeper data. */
  Type.Literal('json'),
  Type.Literal('yaml'),
  /** Java's properties; each key is a znode. */
  Type.Literal('properties'),
  /** A `.env` file, as far as Docker Compose and a shell read it alike; each variable is a znode. */
  Type.Literal('env'),
  /** Lines of the form `/path=value`, without escapes. */
  Type.Literal('paths'),
  /** Two tab-separated columns, with a znode's name and value. */
  Type.Literal('tsv'),
  /** A ZIP archive whose files and folders are znodes, as for Solr's `zk upconfig`. */
  Type.Literal('zip'),
  /** The same, if the sender has packed a folder. */
  Type.Literal('folder'),
]);
export type ImportFormat = Static<typeof importFormat>;

/** Formats that a file's content does not always tell apart. */
const chosenFormat = Type.Union([
  Type.Literal('yaml'),
  Type.Literal('json'),
  Type.Literal('properties'),
  Type.Literal('env'),
  Type.Literal('paths'),
  Type.Literal('zkui'),
  Type.Literal('tsv'),
  /** A table whose quotes are text, except around a value with a tab or a line break. */
  Type.Literal('tsv-literal'),
]);

/** Query of POST /api/transfer/upload. */
export const uploadQuery = Type.Object({
  /** Default: the format is recognized by the file's name or content. */
  format: Type.Optional(chosenFormat),
  /** The Spring profile to import, or several with commas between them. Default: the one that the file activates. */
  profile: Type.Optional(Type.String({ maxLength: 1_024 })),
  /** Name of the file. An ending such as `.properties` or `.env` selects the format. */
  name: Type.Optional(Type.String({ maxLength: 1_024 })),
  /** Says that the text is from the clipboard. Needless quotes around a table's cell are then part of it. */
  pasted: Type.Optional(Type.Literal('true')),
  /** Skips the first row of a table. */
  header: Type.Optional(Type.Literal('true')),
  /** Says that the sender made the ZIP archive from a folder, which is its one top-level directory. */
  packed: Type.Optional(Type.Literal('folder')),
  /** Imports a single top-level directory and Solr's `conf` as znodes, instead of taking them for the root. */
  keepFolders: Type.Optional(Type.Literal('true')),
  /**
   * Encoding of a file that is neither UTF-8 nor UTF-16; `detect` guesses it. `latin1` includes the characters that
   * Windows-1252 adds. By default, such a file is refused. For a ZIP archive it is the encoding of the names, where
   * `latin1` stands for code page 437 and the default is `detect`.
   */
  encoding: Type.Optional(Type.Union([Type.Literal('detect'), Type.Literal('gbk'), Type.Literal('latin1')])),
});

/** How a file that is neither UTF-8 nor UTF-16 was decoded. */
export const uploadEncoding = Type.Object(
  {
    name: Type.Union([Type.Literal('gbk'), Type.Literal('latin1')]),
    /** The decoded text around the first character that is not ASCII, by which a person can check the encoding. */
    sample: Type.String(),
  },
  noExtraKeys,
);

/** A problem in a file: something that an import skips, ignores or changes. */
export const importFinding = Type.Object(
  {
    /** One of `IMPORT_FAILURES` or `IMPORT_NOTES`. */
    code: Type.String(),
    /** Line number of the problem's first occurrence in the file; 0 in a ZIP archive. */
    line: Type.Integer(),
    /** The path or field with the problem. */
    about: orNull(Type.String()),
    /** Number of occurrences. */
    times: Type.Integer(),
  },
  noExtraKeys,
);
export type ImportFinding = Static<typeof importFinding>;

/**
 * Answer of POST /api/transfer/upload (content type `UPLOAD_TYPE`). The file may have any `ImportFormat` and may be
 * compressed with gzip.
 */
export const uploadResult = Type.Object(
  {
    upload: Type.String(),
    bytes: Type.Integer(),
    nodes: Type.Integer(),
    root: znodePath,
    /** The directory of an archive, or the common parent of a file's paths, that was taken for the root. */
    guessedRoot: Type.Optional(Type.String()),
    /** False if the export's end marker (its last line) is missing, so that its import is refused. */
    whole: Type.Boolean(),
    format: Type.Optional(importFormat),
    /** Another format that fits the file too, and gives other znodes. Upload the file again to choose it. */
    otherFormat: Type.Optional(chosenFormat),
    /** For a file with Spring profiles: the one that was read, and all that can be chosen. */
    profile: Type.Optional(
      Type.Object({ chosen: Type.String(), offered: Type.Array(Type.String()) }, noExtraKeys),
    ),
    encoding: Type.Optional(uploadEncoding),
    /** True if the file has names instead of paths, so that it belongs below a znode of the user's choice. */
    isRelative: Type.Optional(Type.Boolean()),
    /** Number of lines or entries that are skipped because they cannot be read; the import plan lists them. */
    unreadable: Type.Optional(Type.Integer()),
    /**
     * The first few problems in the file; the import plan lists all of them. Notes about ignored or converted content
     * come first, followed by the entries that are skipped.
     */
    findings: Type.Optional(Type.Array(importFinding)),
  },
  noExtraKeys,
);
export type UploadResult = Static<typeof uploadResult>;

/**
 * Starts an `importPlan` job, the dry run of an import. `target` replaces the root path of the file. Parents that exist
 * neither in the file nor in the ensemble are created too.
 *
 * The job's `counts` are: create, change, same, conflict, skipped (ephemeral nodes), failed (entries that cannot
 * be read or written). A conflict is an existing node that cannot be changed, because it is ephemeral or of another kind.
 *
 * The `detail` of a `change` is `data`, `acl` or `data acl`. A value that is masked for the user is not compared: it counts
 * as `change`, and its `detail` is `MASKED`.
 *
 * The job lists every entry as an item, except those counted as `same`. For an unreadable line, the item's `detail` has
 * `BAD_UPLOAD`, the line number and an `IMPORT_FAILURES` code.
 */
export const importPlanBody = Type.Object(
  {
    upload: Type.String({ pattern: '^[a-z0-9-]{1,40}$' }),
    target: Type.Optional(znodePath),
    /**
     * Further uploads. Each overrides the earlier ones by path, and a row's `source` is 1 for the first of them. With
     * these, a file whose paths already lie below `target` keeps its paths.
     */
    overrides: Type.Optional(
      Type.Array(Type.String({ pattern: '^[a-z0-9-]{1,40}$' }), { maxItems: IMPORT_SOURCES_MAX - 1 }),
    ),
    /** Stores the final line break of a directory's one-line file even if the value that it replaces has none. */
    keepLineBreaks: Type.Optional(Type.Boolean()),
    /**
     * If false, all znodes get the ACLs in the file. By default, existing znodes keep their ACL, and a new one gets its
     * parent's if the file's ACL would give everyone more access than that.
     */
    keepAcls: Type.Optional(Type.Boolean()),
    /** Also deletes the znodes that the upload is known to lack. They count as `delete`, or else as `kept`. */
    prune: Type.Optional(Type.Boolean()),
    /** With `prune`: the upload's `guessedRoot`, unless the paths of a file stay as they are. */
    confirmRoot: Type.Optional(Type.String({ maxLength: 65_536 })),
    /** The ACL of new znodes that cannot get their parent's. Without it, they fail with ACL_NEEDED. */
    acl: Type.Optional(Type.Array(aclView, { minItems: 1, maxItems: 100 })),
  },
  noExtraKeys,
);
export type ImportPlanBody = Static<typeof importPlanBody>;

/**
 * Starts an `import` job from a finished plan. Its `counts` are: created, changed, same, kept (the existing node
 * differs but was not overwritten, or was not pruned), skipped, failed and, if there are any:
 * - deleted.
 * - notWritten: planned writes that were dropped because of another znode, or because the job stopped.
 * - leftOver: znodes that pruning would delete, but that the plan did not. The job is then partly done.
 *
 * It fails with TARGET_CHANGED if it prunes or has waited, and another job has written to its target since
 * the preview began. A preview counts `overtaken` if that happened while it ran.
 */
export const importBody = Type.Object(
  {
    plan: Type.String({ pattern: '^[a-z0-9-]{1,40}$' }),
    /** Whether to overwrite existing nodes whose data or ACL differ; otherwise they stay unchanged. */
    overwrite: Type.Boolean(),
    /** The name of the target; required to delete more than `TYPED_NAME_ABOVE` znodes. */
    typedName: Type.Optional(Type.String({ maxLength: 65_536 })),
    /** The rows of the plan that the user checked or unchecked. */
    ticks: Type.Optional(planTicks),
    /** Only checks the request, apart from the lock and the reason, and returns the plan's job. */
    dryRun: Type.Optional(Type.Boolean()),
    guard: Type.Optional(writeGuard),
  },
  noExtraKeys,
);
export type ImportBody = Static<typeof importBody>;
