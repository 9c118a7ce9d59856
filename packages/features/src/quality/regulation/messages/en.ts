export const labels = {
  'singular': 'Regulation change',
  'plural': 'Regulation changes',
  'field.title': 'Title',
  'field.source': 'Source',
  'field.effectiveOn': 'Effective date',
} as const;

export const errors = {
  'regulation.noSites': '{customer} has no site in service.',
  'regulation.noDocument': 'Regulation {id} has no document {document}.',
} as const;

export const help = {
  'regulation add --affects-document': 'controlled document that must be updated, e.g. DOC-1001; repeatable',
  'regulation add --affects-course': 'course that must be updated; repeatable',
  'regulation': 'track regulatory changes until every site has adopted them',
  'regulation <id>': 'regulation ID, e.g. udi-3',
  'regulation add':
    'add a regulation: creates a change per customer, drafts the release, and assigns documents and reading',
  'regulation add --id': 'short ID, e.g. udi-3',
  'regulation add --zh': 'title in Chinese',
  'regulation add --en': 'title in English',
  'regulation add --source': 'document number or URL of the regulation',
  'regulation add --in-force': 'effective date (YYYY-MM-DD), which is the deadline',
  'regulation add --customer': 'affected customer; repeatable (default: all)',
  'regulation add --risk': 'risk class of the changes',
  'regulation add --impact': 'impact on users',
  'regulation add --release': 'release that implements it, e.g. erp@1.4.0',
  'regulation add --document': 'document to update, as "ID | TITLE | OWNER"; repeatable',
  'regulation add --reader': 'person who must read it; repeatable',
  'regulation list': 'list regulations by effective date',
  'regulation trace': 'show the progress of each site, the open items and the deadline',
  'regulation document-done': 'record that a document has been updated',
  'regulation document-done <document>': 'document ID from `regulation trace`',
  'regulation document-done --note': 'version and location of the document',
} as const;
