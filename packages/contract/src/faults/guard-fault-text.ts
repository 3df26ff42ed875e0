/** The error codes of writes that are held back until the user confirms a risk or removes it. */
export const GUARD_FAULT_TEXTS = {
  LOCKS_EVERYBODY: {
    meaning: 'This ACL grants the admin permission to no usable identity, so nobody could change it again.',
    next: 'Add an entry with that permission, or confirm that the ACL is permanent. Digest IDs use the format user:hash. Scripts confirm with guard.lockOut.',
  },
  LOCKS_DASHBOARD: {
    meaning: 'This ACL may lock Vivarium out, so that it cannot edit the ACL or undo this change.',
    next: 'Add an entry for Vivarium, authenticate as a user in the ACL first, or confirm anyway. Scripts confirm with guard.lockOut.',
  },
  LIMIT_UNKNOWN: {
    meaning:
      'The write exceeds ZooKeeper’s default size limit, and Vivarium could not check jute.maxbuffer on {about}. A member with a lower limit may stop serving.',
    next: 'Check that every member is running and in the connection string, or verify its jute.maxbuffer yourself. Scripts then list those members in guard.uncheckedMembers.',
  },
  ACL_NEEDED: {
    meaning:
      'The new znode cannot get its parent’s ACL, because that ACL is not fully visible or would lock Vivarium out.',
    next: 'Choose an ACL for it, or authenticate as an admin of the parent. For a copy or a move, first create the destination’s parent.',
  },
  MASK_NEEDED: {
    meaning: 'Nothing was written because masked values would become visible to every viewer at {about}.',
    next: 'Add {about} to “mask” for this ensemble in vivarium.yaml, and try again. To publish the values, remove their current mask instead.',
  },
  HASH_HIDDEN: {
    meaning: 'The ACL of {about} has a password hash that you do not have permission to see.',
    next: 'Ask your Vivarium administrator for the editor role there, or for the admin role if it is the hash of Vivarium’s own login. Otherwise, copy a subtree without it, or apply the differences without their ACLs.',
  },
  EXPOSES_LOGIN: {
    meaning:
      'This ACL names Vivarium’s own login and gives ADMIN to others, who could then read its password hash.',
    next: 'Remove ADMIN from the other entries, or ask a Vivarium administrator to set this ACL.',
  },
  UNMASKS: {
    meaning: 'This writes masked values back to {about}, where every viewer will see them.',
    next: 'Add {about} to “mask” in vivarium.yaml first, or confirm anyway. Scripts confirm with guard.unmask.',
  },
  HARMS_APPLICATION: {
    meaning: 'Nothing was written because this change may harm the application that owns {about}.',
    next: 'Use the application’s own tools, or confirm anyway. Scripts confirm with guard.harmful.',
  },
  BREAKS_SYNTAX: {
    meaning: 'The import would replace a valid value with one that has a syntax error.',
    next: 'Fix the source. To import it anyway, send guard.allowBroken.',
  },
  ADDS_CONFLICT_MARKER: {
    meaning: 'The import would write a Git conflict marker to a value.',
    next: 'Resolve the conflict. To import it anyway, send guard.allowBroken.',
  },
  IRREVERSIBLE: {
    meaning: 'The command was not run because its write to {about} could not be undone.',
    next: 'To run it anyway, send guard.irreversible.',
  },
  OVERWRITES_MASKED: {
    meaning: 'The masked value of {about} was not replaced.',
    next: 'A masked value is read as empty unless it is revealed. To replace it anyway, send guard.overwriteMasked.',
  },
} as const;
