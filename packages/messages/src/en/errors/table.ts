export const table = {
  'table.openQuote': 'A quote opens here and is never closed.',
  'table.textAfterQuote': 'Text follows a closing quote. Double the quotes inside a cell.',
  'table.badDate':
    '"{text}" is not a valid date. Use a four-digit year, as in 2026-01-05 or 2026-01-05 17:30.',
  'table.ambiguousDate':
    '"{text}" is ambiguous: the day or the month may come first. Write the year first, or use --date-order dmy or mdy (API: dateOrder=).',
  'table.unknownEncoding':
    'Unknown encoding "{encoding}". Use a name such as utf-8, utf-16le, gbk, big5 or windows-1252.',
  'table.nul': 'The file has a NUL character here. Remove it.',
  'table.encodingUnclear':
    'Cannot detect the encoding of the file. Save it as UTF-8 (Excel: "CSV UTF-8"), or name it with --encoding (API: encoding=), such as windows-1252, gbk or big5.',
  'table.wrongEncoding':
    'The file is not valid {encoding}. Save it as UTF-8, or name the right encoding with --encoding (API: encoding=).',
  'table.atLine': 'Line {line}: {cause}',
  'table.hiddenColumn': 'The hidden column "{heading}" was ignored.',
  'table.unknownColumn': 'The unknown column "{heading}" was ignored.',
  'table.duplicateColumn':
    'Columns {first} and {second} are both {column}. Remove or rename "{firstHeading}" or "{secondHeading}".',
  'table.missingColumn': 'The header has no column {wanted}. Its headings are: {found}.',
  'table.noKnownColumn': 'The header has no known column. Its headings are: {found}.',
  'table.rowNumbers': 'The row numbers in column 1 were ignored.',
  'table.noHeading':
    'Column {column} has no heading, but line {line} has a value in it. Add a heading, or quote values that contain the separator.',
  'table.ignoredTitle':
    'The title above the header was ignored: {count, plural, one {line} other {lines}} {lines}.',
  'table.ignoredComments':
    'Comments and repeated headers were ignored: {count, plural, one {line} other {lines}} {lines}.',
  'table.tooManyRows':
    'The file has more than {limit} rows, the limit for one import. Split it into several files.',
  'table.empty': 'The file is empty. Its first line must be the header.',
  'table.noRows': 'There are no rows below the header.',
  'table.errorCell': 'Cell {place} ({column}) holds {text}. Correct or clear it.',
  'table.uncalculatedCell':
    'Cell {place} ({column}) holds a formula that has not been calculated. Open the file in Excel or WPS, and save it again.',
  'table.doubt.uncalculated':
    'The formulas in {cells} have not been calculated. Open the file in Excel or WPS, and save it again.',
  'table.doubt.font': 'Cannot read the symbols of the font {font} in {cells}. Type them in an ordinary font.',
  'table.doubt.scale':
    'In {cells}, the format {format} scales the number by another factor than its unit stands for. Use a plain number format, and check the values.',
  'table.doubt.currency':
    'Cannot tell which currency the format {format} shows in {cells}. Type the amounts with their currency, as in USD 5000.',
  'table.doubt.struck':
    'Text is struck through in {cells}. Delete those rows or cells, or remove the strikethrough.',
  'table.struckOmitted': 'Rows and cells that are struck through were left out: {cells}.',
  'table.repeatedColumn': 'Column {letter} repeats the heading "{name}", and was ignored.',
  'table.webPage':
    'Cannot read the file: it is a web page or an XML file, whatever its name. Open it in Excel or WPS, and save it as .xlsx.',
  'table.damaged': 'Cannot read the workbook: it is damaged ({detail}). Save it again as .xlsx.',
  'table.tooManyEntries':
    'Cannot read the workbook: it has {count} entries, and the limit is {limit}. Save the sheet as .csv.',
  'table.password': 'Cannot read the workbook: it is protected by a password.',
  'table.unpacksTooLarge':
    'Cannot read the workbook: it unpacks to more than {megabytes} MB. Save the sheet as .csv.',
  'table.packedTooTightly':
    'Cannot read the workbook: {fileName} unpacks to more than {ratio} times its packed size. Save the sheet as .csv.',
  'table.oldFormat':
    'Cannot read the workbook: it is an old .xls file or is protected by a password. Save it as .xlsx or .csv without a password.',
  'table.notXlsx': 'Cannot read the workbook: it is not an .xlsx file. Save it as .xlsx or .csv.',
  'table.sheetMissing': 'Cannot read the workbook: the sheet {name} is missing from the file.',
  'table.stringMissing': 'Cannot read the workbook: a cell refers to the missing shared string {value}.',
  'table.tooManyColumns': 'Cell {place} is beyond the limit of {max} columns. Clear it.',
  'table.hiddenSheet': 'The hidden sheet "{name}" was not read.',
  'table.otherSheet': 'The sheet "{name}" was not read. Import it with --sheet (API: sheet=).',
  'table.noVisibleSheet':
    'The workbook has no visible sheet with data. Choose one of {names} with --sheet (API: sheet=).',
  'table.noSuchSheet':
    'The workbook has no sheet "{wanted}" with data. Choose one of {names} with --sheet (API: sheet=).',
  'table.hiddenRows': 'Hidden or filtered rows were not read: {lines}.',
  'table.ignoredTotals': 'Totals were ignored: {count, plural, one {line} other {lines}} {lines}.',
} as const;
