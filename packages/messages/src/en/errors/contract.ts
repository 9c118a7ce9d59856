export const contract = {
  'contract.noneInForce':
    'Customer {customer} has no contract in force today. Add one with `perennial contract apply` or POST /v1/contracts.',
  'contract.notFound': 'Contract {contract} does not exist.',
  'contract.tax': 'Give the tax rate as `percent`, such as 6.',
  'contract.share': 'Give each share a date in `on` and a `percent` of the annual fee.',
  'contract.sharesTotal':
    'The shares of the contract year from {from} to {to} total {total}%. They must total 100%.',
  'contract.sharesNeedFee':
    'A payment schedule divides the annual fee. Enter the fee, or remove the schedule.',
  'contract.duplicateShare': 'Two shares are dated {date}. Combine them.',
  'contract.duplicateTitle': 'Two clauses have the title {title}. Rename one.',
  'contract.unknownSite':
    'Customer {customer} has no site {site}. Add the site first, or remove it from the contract.',
  'contract.noFourthLevel': 'The contract does not define P4. Give P4 a target, or use another level here.',
  'contract.zeroDays': 'Give at least 1 working day, or use the target same-day.',
  'contract.everyDay': 'Write day for each calendar day, or hours of service time, such as 8h.',
  'contract.bandLimit':
    'Give each band one limit, of the same kind in all bands: `below` for availability, or `over` for a delay.',
  'contract.bandClock': 'Bands of availability need a clause that applies to availability alone.',
  'contract.bandAboveTarget': 'A band cannot start above the availability target of {target}%.',
  'contract.creditEmpty':
    'The clause grants nothing. Give an amount above zero, bands, or an amount for each delay.',
  'contract.capNeedsFee': 'A cap in percent needs the annual fee. Enter the fee, or give the cap as a sum.',
  'contract.regulatoryHours': 'A regulatory clock also runs at night and on holidays. Use `hours: 24x7`.',
  'contract.regulatoryPause': 'A regulatory clock cannot be paused. Use `pausesOn: []`, or omit the field.',
  'contract.regulatoryDays': 'A regulatory clock counts hours, not working days. Use a target such as 24h.',
  'contract.noWorkingDays':
    '24x7 has no working days. Name a calendar in `hours`, or use a target such as 48h.',
  'contract.clockGoalRequired': 'Say what stops the clock {name}. Use one of: {goals}.',
  'contract.reservedClock':
    "This clock name is reserved. Set the interval of public updates with the level's `updateEvery`.",
  'contract.stepAt': 'Use a form such as 80%, 30m before or 1h after.',
  'contract.audience': 'Use one of {audiences}, or an object with `role`, `group`, `rota` or `person`.',
  'contract.recipientsRequired': 'Name at least one recipient.',
  'contract.timeWithPercent':
    '`time` applies only to an offset such as 1h after. A percentage always counts open time, so remove it.',
  'contract.startsOn': 'Use opened, attached, or an object with `group`.',
  'contract.percentRange':
    'A percentage must be between 1% and 1000%. For later steps use an offset, such as 48h after.',
  'contract.stepOrder': 'Must be later than the previous step. Put the steps in ascending order.',
  'contract.duplicateCounterpart': 'Module {module} already has counterparts. Use one row per module.',
  'contract.counterpartModule': 'Give a module ID, or "*" for all other modules.',
  'contract.creditNeedsFee':
    'A percentage of the fee needs `annualFee`. Add it, or use a `fixed` amount in minor units.',
  'contract.unknownClock': 'No level has a clock {name}. Clocks of this contract: {clocks}.',
  'contract.duplicateClause': 'Another clause has the ID {id}. Rename one.',
  'contract.threeDecimals': 'Use at most three decimals, such as 2.5 or 0.125.',
  'contract.creditAmount': 'Give either `fixed` (in minor units), or `percentOfPeriodFee` and `period`.',
  'contract.percentRequired':
    'This field is required. Give a percentage of the annual fee, such as `percent: -1.5`.',
  'contract.metricIsTime': 'This metric is a duration. Give it with its unit, such as 8h.',
  'contract.metricIsNumber': 'This metric is a number. Give it without a unit, such as 95.',
  'contract.duplicateBand': 'Two bands begin at the same value. Change one.',
  'contract.lowestBand': 'No band covers the lowest values. Add one without `from`.',
  'contract.bandsRequired':
    'Give the bands of the metric, each with `percent` and, except for the lowest, `from`.',
  'contract.metricRequired': 'Name the metric that the bands apply to.',
  'contract.bandsOrPercent': 'A term has either bands or an agreed percentage. Remove one.',
  'contract.noFee': 'There is no fee to adjust. Give `annualFee`.',
  'contract.duplicateTerm': 'Another term has the ID {id}. Rename one.',
  'contract.belowAtLeast': 'Must not be below `atLeast`.',
  'contract.bandFrom': 'Give a number above 0, such as 95, or a duration with its unit, such as 8h.',
  'contract.currency': 'Use an ISO 4217 code in capitals, such as CNY.',
  'contract.hoursKind': 'Use 24x7, or an object with `calendar`. The kinds are 24x7, weekdays and calendar.',
  'contract.hours': 'Use 24x7, or an object whose `calendar` is the ID of a business calendar.',
  'contract.duplicateClock': 'The clock {name} appears twice in this level. Rename or remove one.',
  'contract.dateOutside': "The date must be within the contract's term, {from} to {to}.",
  'contract.separatePhases': 'Give them different dates, modules or tiers.',
  'contract.endPhase': 'End "{name}" on {date}, or give them different modules or tiers.',
  'contract.allModules': 'all modules',
  'contract.phasesOverlap':
    'The phases "{a}" and "{b}" overlap from {from} to {until} for {modules} (tier {tiers}). {remedy}',
  'contract.duplicatePhase': 'Another phase is named "{name}". Rename one.',
  'contract.phaseModules': 'Use all, or a list of module IDs.',
  'contract.unknownCalendar': 'Calendar {calendar} does not exist. Import it first, or name its version.',
  'contract.badExemption': '{kind} does not use the service {service}. Kinds that can be exempt: {kinds}.',
  'contract.excludedEntitlement':
    'A service that is not included has no entitlement. Remove it, or set `included: true`.',
  'contract.factorsNeedHours':
    'Factors need business hours. Name a calendar in `hours`, or remove the factors.',
  'contract.serviceMissing': 'The service {key} is missing. Give its entitlement, or set `included: false`.',
  'contract.unit': 'Give the unit: unlimited, count, days or hours.',
  'contract.otherCustomer':
    'Contract {id} belongs to {customer}. Use another ID for a contract with another customer.',
  'contract.effectiveOutside': "The change must take effect within the contract's term, {from} to {to}.",
  'contract.versionNotFound': 'Contract {id} has no version {version}.',
  'contract.changedMeanwhile':
    'Contract {id} was amended while you were editing it. Reload it and make your changes again.',
} as const;
