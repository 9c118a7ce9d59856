export const highlights = {
  'tickets':
    'We received {received, plural, one {# ticket} other {# tickets}} and resolved {resolved, number}.',
  'solved': 'Resolved{more, select, yes {, among others} other {}}: {list}.',
  'others':
    'We delivered {count, plural, one {# service} other {# services}}{more, select, yes {, including} other {}}: {list}.',
  'targets': 'We met {part, number} of {whole, number} SLA targets.',
  'ownTargets':
    'We met {part, number} of {whole, number} of our own targets, which are not terms of the contract.',
  'ownTargetsNote': 'The time limits are our own targets, and not terms of the contract.',
  'breaches': 'We missed {count, plural, one {# SLA target} other {# SLA targets}}.',
  'ownBreaches': 'We missed {count, number} of our own targets.',
  'outages': 'There {count, plural, one {was # outage} other {were # outages}}.',
  'severe':
    'There {count, plural, one {was # critical (P1) incident} other {were # critical (P1) incidents}}{state, select, resolved {, which we resolved} other {}}.',
  'credits': 'We owe you service credits of {amount} for this period.',
  'unmeasured':
    'We have timed responses and resolutions since {date}, so the SLA of earlier work was not measured.',
  'importedUnmeasured': 'Tickets from our earlier records were not timed, so their SLA was not measured.',
  'noRise': 'Figures from so short a time cannot raise the fee.',
  'measuredOnly':
    'Counts include imported tickets. Times and attainment cover only the tickets that were timed, since {date}.',
  'work': 'Work done',
  'date': 'Date',
  'what': 'Work',
  'result': 'Result',
  'record': 'Record',
  'resolved': 'Resolved',
  'open': 'In progress',
  'done': 'Done',
  'isSevere': 'Critical incident',
  'origin.imported': 'Earlier records',
  'origin.entered': 'Entered by us',
  'unlisted':
    'The most urgent and most recent are listed; there {count, plural, one {is # more} other {are # more}}.',
  'continuing': 'Still open at the end of the period{more, select, yes {, among others} other {}}: {list}.',
  'figure.received': 'Tickets received',
  'figure.resolved': 'Tickets resolved',
  'figure.others': 'Other services delivered',
  'figure.ownTargets': 'Our own targets met',
  'letter.opening': 'Hello,\n\nHere is our report “{report}”.',
  'letter.link': 'Read or download it: {url}',
  'letter.closing': 'Thank you for your trust. Please contact us with any questions.',
} as const;
