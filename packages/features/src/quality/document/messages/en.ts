export const labels = {
  'document.singular': 'Controlled document',
  'document.plural': 'Controlled documents',
} as const;

export const summary = {
  'review.title': 'Review “{title}”, revision {number} ({no})',
  'review.request': 'You confirm that this revision is correct and complete. It then goes to its approver.',
  'approval.title': 'Approve “{title}”, revision {number} ({no})',
  'approval.request': 'You release this revision.',
  'retraining': 'Its readers must be trained again.',
  'effectiveOn': 'Once approved, it takes effect on {date}.',
  'onApproval': 'It takes effect when it is approved.',
  'risk': 'It replaces any revision in effect.',
  'unchecked':
    'The author described the changes. You sign the whole text, which is under “Full details and proof”.',
  'refusal': 'The revision goes back to its author.',
} as const;

export const errors = {
  'document.number': 'Enter a document number, such as DOC-1001.',
  'document.textOrFile': 'Give either a text or a file.',
  'document.effectiveInPast':
    'The effective date {date} has passed. Choose today or a later day, or leave it empty.',
  'document.submitted': 'Revision {number} of {no} has been submitted. Recall it before you edit it.',
  'document.tooManyRevisions':
    'A document can have at most {max} revisions. Withdraw it and add a new document.',
  'document.needsSummary': 'A new revision needs a summary of what has changed and why.',
  'document.notEffective': '{no} has no effective revision.',
  'document.noRevision': '{no} has no revision {number}.',
  'document.notRetired':
    'Revision {number} of {no} cannot be destroyed: only a superseded or withdrawn revision can, and only once.',
  'document.mustBeKept': 'Revision {number} must be kept until {date}.',
  'document.readOutdated':
    'Revision {number} of {no} is not in effect. Open the document again and read the effective revision.',
  'document.unknownCause':
    '{cause} was not found. Write release/PRODUCT@VERSION, regulation/ID or change/NUMBER.',
  'document.ownGate': 'Submit the document’s draft instead.',
} as const;

export const help = {
  'document --title': 'title',
  'document --owner': 'person responsible for it (default: you)',
  'document --customer': 'distribute it to this customer’s people, or "*" for all customers; repeatable',
  'document --staff': 'distribute it to the vendor’s staff (default if only --role is given)',
  'document --role': 'only to those with this role, e.g. business-user; repeatable',
  'document --person': 'also to this person; repeatable',
  'document --due-days': 'days until it is overdue',
  'document --cause':
    'what it answers, e.g. release/erp@1.3.0 or regulation/udi-3; repeatable (default: all that wait for it)',
  'document --retraining': 'whether people must be trained again',
  'document': 'write, sign, distribute and review controlled documents',
  'document <no>': 'document number, e.g. DOC-1001',
  'document <revision>': 'revision number',
  'document --type': 'type of document',
  'document --language': 'language of its content',
  'document --text': 'Markdown file with its text',
  'document --file': 'file to upload instead of a text',
  'document --summary': 'what has changed, and why',
  'document --effective': 'effective date, YYYY-MM-DD (default: on approval)',
  'document --review-months': 'months between periodic reviews',
  'document --keep-years': 'years to keep a replaced revision',
  'document add': 'add a document as a draft',
  'document list': 'list documents',
  'document list --state': 'only documents with a revision in this state',
  'document show': 'show a document and its revisions',
  'document edit': 'edit the draft, or start the next revision',
  'document submit': 'submit the draft for a signed review and approval',
  'document submit --reviewer': 'role that signs the review (default: lead)',
  'document submit --approver': 'role that signs the approval (default: qa)',
  'document recall': 'make a submitted revision a draft again',
  'document discard': 'discard the revision that is not in effect yet',
  'document review': 'record a periodic review that finds no change necessary',
  'document withdraw': 'withdraw the effective revision',
  'document set': 'change the owner or periods, or replace the whole distribution',
  'document destroy': 'record the destruction of a revision after its retention period',
  'document confirm': 'confirm that you have read the effective revision',
  'document export': 'save a revision as a printable file',
  'document export --revision': 'revision number (default: the effective one)',
  'document --format': 'file format',
  'document --out': 'file to write',
} as const;
