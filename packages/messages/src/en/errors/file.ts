export const file = {
  'file.notUtf8': 'The file is not UTF-8. Save it as UTF-8 (Excel: "CSV UTF-8").',
  'file.notJson': 'The file is not valid JSON: {detail}',
  'file.notYaml': 'The file is not valid YAML: {detail}',
  'file.tooDeep': 'The content is nested more than {max} levels deep. Flatten it.',
  'file.tooManyAliases':
    'An alias is undefined, or aliases expand to more than {max} copies. Write the values out.',
  'file.duplicateKey': 'The key {name} appears twice. Keep one.',
  'file.badIndent': 'The indentation differs from the neighbouring lines. Align it.',
  'file.severalDocuments': 'The file contains several documents. Keep one.',
  'file.tabIndent': 'The line is indented with a tab. Use spaces.',
  'file.fullWidthColon': 'The line has a full-width colon. Use an ASCII colon and a space.',
  'file.oddSpace': 'The colon is followed by a non-ASCII space. Use an ordinary space.',
  'file.noSpace': 'Add a space after the colon.',
  'file.secondColon': 'The line has a second colon. Put the value in quotes.',
  'file.notKeyValue': 'The line is not of the form "key: value". Check its colon.',
} as const;
