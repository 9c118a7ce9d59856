export const encoding = {
  'encoding.target': 'The target uses the encoding {encoding}, which cannot store every character.',
  'encoding.unknown': 'The source ({encoding}) does not declare its text encoding.',
  'encoding.mismatch': 'The source uses {own}. Read as {encoding}, every non-ASCII character would be wrong.',
  'encoding.other':
    '{count} of {texts} non-ASCII values of {column} do not look like {planned}, in which the plan reads them.',
  'encoding.other.remedy':
    'Add `{column}: [{needed}]` to source.columnEncodings. To overrule the detection, name one encoding there without brackets.',
  'encoding.otherInFile':
    '{count} of {texts} non-ASCII values of {column} do not look like {planned}. The file appears to hold {needed}.',
  'encoding.otherInFile.remedy':
    'Correct source.encoding, or set "encoding" in {table}.columns beside the file.',
  'encoding.unrecognized':
    '{count} values of {column} look like neither Western text, GBK nor UTF-8. They are read as latin1.',
  'encoding.unrecognized.remedy': 'Check these values in the source.',
  'encoding.unscanned': 'The encoding was not checked in every row of these tables: {tables}.',
  'encoding.unscanned.remedy': 'The run checks every row that it may read when it starts.',
  'encoding.notApplicable': 'The source has no column {column} whose encoding a plan can set.',
  'encoding.notApplicable.remedy':
    'Name it as table.column. It must be latin1 or ascii in MySQL, or text in a SQL_ASCII or LATIN1 database.',
  'encoding.mixedKey': 'The key column {column} holds several encodings, so its changes cannot be captured.',
  'encoding.mixedKey.remedy': 'Convert it to one encoding in the source, or set `loadOnly: true`.',
  'encoding.noParent': '{column} is not a text column of a MySQL foreign key.',
  'encoding.noParent.remedy': 'Name it as table.column, or remove it from source.parentSpelling.',
} as const;
