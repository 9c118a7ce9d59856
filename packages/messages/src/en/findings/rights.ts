export const rights = {
  'rights.missing': 'The {side} user lacks {rights} on "{name}".',
  'rights.ledger': 'The target user cannot create the schema "perennial", which holds the ledger.',
  'rights.sourceRowSecurity': 'Row level security on "{name}" hides rows from the source user.',
  'rights.targetRowSecurity': 'Row level security on "{name}" hides rows from the target user.',
  'rights.setRole': 'The target user cannot switch to the role "{name}".',
  'rights.sessions': 'The source user cannot see the activity of other sessions.',
  'rights.standbyLag': 'The target user cannot see the lag of its standbys.',
  'rights.replicaLag': 'The source user cannot see the replication status and lag.',
} as const;
