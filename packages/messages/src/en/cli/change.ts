export const change = {
  'change.evidenceFormat': 'Use WHAT | RESULT, or WHAT | RESULT | SHA256 SHA256.',
  'change.documentFormat': 'Use ID | TITLE | OWNER, e.g. "manual | User manual | li.wei".',
  'change.releaseFormat': 'Use PRODUCT@VERSION, e.g. erp@1.4.0.',
  'change.done': 'done',
  'change.open': 'open',
} as const;
