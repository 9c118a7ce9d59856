export const ticketImport = {
  'table.unbalancedQuotes':
    'The quotes in this row do not pair. Close each quoted cell, and double the quotes inside it.',
  'table.damagedRow':
    'This line has bytes that are not valid {encoding}. Retype it, or name the right encoding with --encoding.',
  'table.cellCount':
    'This row has {found} cells, but the header has {expected}. Quote cells that contain the separator or a line break.',
  'ticketImport.ambiguousName': '"{name}" is the name of several records: {ids}. Use the ID.',
  'ticketImport.unknownCustomer':
    'Customer "{name}" does not exist. Add it, or map the name under values.customer in --map.',
  'ticketImport.unknownSite':
    'Site "{name}" does not exist. Add it, or map the name under values.site in --map.',
  'ticketImport.foreignSite': 'Site "{name}" does not belong to customer {customer}.',
  'ticketImport.unknownModule':
    'Module "{name}" does not exist. Add it, map the name under values.module in --map, or give a default with --module.',
  'ticketImport.noSite':
    'The ticket names no customer and no site. Add one, or give a default with --customer or --site.',
  'ticketImport.uncovered':
    'Ticket {id} is open, but no contract covers it now. It is imported without an SLA.',
  'ticketImport.notAnAgent':
    '{name} has no role that works on tickets, so their open tickets are left unassigned, with the name in an internal note. To assign them, grant the role agent.',
  'ticketImport.siteUnknown':
    '{customer} has several sites. Its tickets that name none are imported with the site unknown.',
  'ticketImport.customerWithoutSite': '{customer} has no site. Add one first.',
  'ticketImport.moduleReplaced':
    'Module "{name}" does not exist, so the default module {module} is used. An internal note keeps the name.',
  'ticketImport.moduleAssumed':
    'The ticket names no module, so {module} is used. Choose another with --module.',
  'ticketImport.unknownAssignee':
    'Assignee "{name}" is not an active staff member, so the ticket is unassigned.',
  'ticketImport.noContract':
    'The ticket is open, but customer {customer} has no contract in force. Apply a contract first.',
  'ticketImport.timeOutOfRange': '{time} is in the future or before 1970.',
  'ticketImport.closedBeforeOpened':
    'The ticket was closed before it was opened. Check the order of day and month.',
  'ticketImport.tooLarge':
    'The ticket has more than {megabytes} MB of text. Move long logs into attachments.',
  'ticketImport.idTaken':
    '{id} of source "{source}" was already imported as {no}, with another title and opening time. If this file is from another system, name it with --source.',
  'ticketImport.changedSince':
    'The ticket has changed since it was imported. The imported ticket was not updated.',
  'ticketImport.repeatedId': 'The request has another ticket with the ID {id}.',
  'ticketImport.sameId': 'Line {line} has the same ID, {id}. Each ticket must be on one row.',
  'ticketImport.notUploaded': 'The attachment {name} was not uploaded.',
  'ticketImport.missingColumn':
    'The header has no column for {fields}. Name it under columns in --map. The headings are: {found}.',
  'ticketImport.columnsIgnored':
    'These columns are not imported: {headings}. To keep one, list it under columns.details in --map.',
  'ticketImport.recognised': 'The file is read as an export of {source}.',
  'ticketImport.columnsGuessed':
    'These columns were recognised by their headings: {columns}. Correct a wrong one under columns in --map.',
  'ticketImport.replyCount':
    'A reply that is only a number was taken for a count and left out. To import it, name its column under columns.replies in --map.',
  'ticketImport.unknownAccount':
    'The file has no name for the account {account}. You can give one under values.assignee in --map.',
  'ticketImport.notFound': 'Import {id} does not exist, or was already withdrawn. See perennial import list.',
  'ticketImport.inUse':
    'Cannot withdraw import {id}: {count} of its tickets have been worked on or are referred to, including {tickets}. Cancel unwanted open tickets one by one.',
  'ticketImport.withdrawal': 'This withdraws import {id}.',
  'ticketImport.rowIgnored': 'A total, a footnote or a repeated header was ignored.',
  'ticketImport.unknownValue':
    '"{value}" is not a known {field}. Map it under values.{field} in --map to one of: {allowed}.',
  'ticketImport.valueIgnored':
    '"{value}" is not a known {field}, so the default is used. You can map it under values.{field} in --map to one of: {allowed}.',
  'ticketImport.noState':
    'The ticket has no state and no closing time. Add one, or set defaults.state in --map.',
  'ticketImport.shortYear':
    '"{text}" has a two-digit year. If the year comes last, use --date-order dmy or mdy. Otherwise write all four digits.',
  'ticketImport.orderProven':
    'Dates such as 03/04/2026 are read in the order {order}, which other dates in the file prove.',
  'ticketImport.siteTimeZone':
    'Times without an offset are read in the time zone of each ticket’s site. Name another with --time-zone.',
  'ticketImport.linkKept':
    'An attachment is only a link, which is kept as a message. To import the file, download it to DIR/TICKET-ID/FILE-NAME and use --attachments DIR.',
  'ticketImport.lineTooLong': 'The line is longer than {megabytes} MB. Give large attachments by path.',
  'ticketImport.notJson': 'The line is not valid JSON: {detail}',
  'ticketImport.notAnObject': 'The line must be one JSON object.',
  'ticketImport.notNdjson':
    'The file is a JSON document, not NDJSON. Write one ticket per line, for example with jq -c.',
  'ticketImport.empty': 'The file has no tickets.',
  'ticketImport.noFile': 'An attachment needs a path or base64 content.',
  'ticketImport.notBase64': 'The attachment’s content is not base64.',
  'ticketImport.fileOutside':
    'The attachment {path} is outside {folder}. Move it there, or name its folder with --attachments.',
  'ticketImport.fileMissing':
    'The attachment {path} is not in {folder}. Add it, or name its folder with --attachments.',
  'ticketImport.fileUnreadable': 'Cannot read the attachment {path}: {cause}',
  'ticketImport.fileTooLarge': 'The attachment {name} is larger than 25 MB.',
  'ticketImport.fileChanged': 'The attachment {name} does not match its sha256. Copy it again.',
  'ticketImport.fileEmpty': 'The attachment {name} is empty and was left out.',
} as const;
