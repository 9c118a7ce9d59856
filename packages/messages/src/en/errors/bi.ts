export const bi = {
  'bi.sqlWrites': 'A mapping can only read: use one SELECT statement, without {keyword}.',
  'bi.sqlStart': 'A mapping can only read: the SQL must begin with SELECT or WITH, not {word}.',
  'bi.sqlNul': 'The SQL contains a NUL character. Remove it.',
  'bi.unknownProduct':
    'No site has product {product} installed. Correct the name, or list the sites under `sites`.',
  'bi.sqlSeveral': 'The SQL has more than one statement. Use one SELECT statement.',
  'bi.sqlUnclosed': 'The SQL has an unmatched {sign}.',
  'bi.sqlParameter': 'Unknown parameter {name}. Use {known}.',
  'bi.sqlParameters':
    'The SQL uses parameters too often. Remove {excess} of them, for example by selecting them once in a WITH clause.',
  'bi.noMetrics': 'Map at least one metric.',
  'bi.period':
    'Use a year, a quarter (2026-Q3), a month (2026-07), a range (2026-07-01..2026-07-15) or one of {presets}.',
  'bi.periodFuture': 'The period begins after today, {today}.',
  'bi.periodLong': 'A period can be at most {max} years long.',
  'bi.grouping': 'This metric cannot be grouped that way. `perennial bi metrics` lists its dimensions.',
  'bi.monthsOnly': 'Numbers and lines are grouped by month. Use a bar, a column or a table.',
  'bi.trialFailed': 'The query failed at site {site}: {cause}',
  'bi.trialColumns': 'The query lacks the columns {missing}. It returns {found}.',
  'bi.trialTwice': 'The query returns the column {column} twice.',
  'bi.trialDay': 'The column day must be a date or a timestamp, but holds “{value}”.',
  'bi.trialNumber':
    'The column {column} must be a number, but holds “{value}”. Use CASE to turn a condition into 1 or 0.',
  'bi.trialRange':
    'The result is {value}%, which no share can be. Check that numerator and denominator are not swapped.',
  'bi.trialSite':
    'Mapping {id} does not apply to site {site}. Check its product, versions and engine, or list the site under `sites`.',
  'bi.noTrialSite': 'No site that mapping {id} applies to has a readOnlyConnection or a checkAgent.',
  'bi.overlap':
    'Mapping {other} already applies to site {site}. Narrow one of them with `versions` or `sites`.',
  'bi.noFilter': 'Metric {metric} has no column {dimension} at this site, so it cannot be filtered by it.',
  'bi.rowsTruncated':
    'There are more than {max} rows, and a file would be incomplete. Choose a shorter period or add a filter.',
  'bi.noRows': 'The rows of {metric} are not available ({state}).',
  'bi.notOwner': 'Only the owner of dashboard {no} can change it. Save a copy instead.',
  'bi.changed': 'Somebody has changed {no} since you opened it. Reload it and repeat your change.',
  'bi.recipient':
    '{person} cannot see this dashboard. Share it with them first, or remove them from the recipients.',
  'bi.noDelivery': 'Dashboard {no} has no recipients. Schedule its delivery first.',
  'bi.noCharts': 'Add a chart before you schedule the dashboard’s delivery.',

  'assessment.noContract': 'Customer {customer} has no contract in force.',
  'assessment.assessor': '{person} is not one of the vendor’s people. Name the assessor.',
  'assessment.ownGate': 'Submit the assessment, which requests its signature itself.',
  'assessment.notDraft': 'Assessment {no} is no longer a draft, so it cannot be changed.',
  'assessment.topic': 'This assessment’s template has no topic {topic}. Use one of {known}.',
  'assessment.unrated': 'Rate topic {topic} before you submit.',
  'assessment.noSummary': 'Write the summary before you submit.',
  'assessment.poorWithout': 'Topic {topic} is rated poor. Add a finding with a recommendation for it.',
  'assessment.notDelivered': 'Assessment {no} has not been signed and delivered.',
  'assessment.noFinding': 'Assessment {no} has no finding {finding}.',
  'assessment.accepted':
    'Recommendation {finding} has been accepted. Ask the vendor to drop its improvement action instead.',
  'assessment.declineReason': 'Give the reason for declining.',
} as const;
