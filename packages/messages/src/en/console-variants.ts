/** The console's wording of the errors and findings that name a command, a flag or an API path. */
export const consoleVariants = {
  'audit.restoreUnacknowledged':
    'The audit log is not being signed, because the store was restored from an older backup. Ask a security administrator to acknowledge the restore.',
  'approval.gateOfChange': 'Request it and start it on the change.',
  'approval.gateOfEntitlement': 'It is requested when a ticket needs more entitlement than is left.',
  'approval.gateOfFix': 'It is requested when a fix is proposed.',
  'approval.gateOfMigration': 'The migration requests it on reaching this gate.',
  'approval.gateOfUpgrade': 'The upgrade requests it after the rehearsal.',
  'attachment.hashFormat': 'Upload the attachment again.',
  'attachment.noBucket': 'No S3 bucket is connected. Ask the operator to connect one.',
  'attachment.notFound': 'The attachment does not exist. Customers read attachments through their ticket.',
  'attachment.notUploaded': 'Upload the attachment first.',
  'bi.grouping': 'This metric cannot be grouped that way. The catalogue of metrics lists its dimensions.',
  'change.approvalRequired': 'Change {no} is {state}. Request its approval first.',
  'change.noticeRequired': 'The contract of {customer} requires advance notice. Announce the change first.',
  'contract.noneInForce': 'Customer {customer} has no contract in force today. Add one under Contracts.',
  'data.notUploadedRemedy': 'Upload them on the release’s page, or let a step fetch and check them.',
  'data.rehearsalRemedy': 'Read its output by selecting the site on the upgrade’s page.',
  'entitlement.approvalRequested': 'Approval {no} has been requested. Send this again once it is signed.',
  'erasure.notRequested': 'Nobody has requested the erasure of {person}. Request it first.',
  'holidays.dropsMost':
    'The file would remove {dropped} of the {total} dates of {year}. Choose “Add dates” to keep them, or “Force replacement” to remove them.',
  'holidays.noYear': '"{text}" has no year. Add it, or enter the year in the form.',
  'holidays.severalYears': 'The file covers several years ({years}). Choose one in the form.',
  'link.noAgent':
    'The connection string names site agent {agent}, which does not exist or was revoked. Enrol one under the site’s “Connect ERP”.',
  'load.ownRows.remedy': 'To replace them and keep their ids, use “Reload” on that migration.',
  'migration.checklist.incomplete': 'Confirm every item of the checklist.',
  'migration.approvalPending':
    'Approval {no} is waiting for signatures ({seats}). Once it is signed, send the same request again.',
  'migration.approvalRequested':
    'Approval {no} has been requested ({seats}). Once it is signed, send the same request again.',
  'product.noCommands':
    'Product {product} has no product file with commands. Add them under the site’s “Connect ERP”, or add recipe and checks to the plan.',
  'upgradeSetup.stagingBehind':
    'The staging site still has {version}. Open {no}, and retry its site {site} first. If the release also installs over {version}, enter >={version} as "Versions that it installs over" instead.',
  'upgradeSetup.stagingAhead':
    'The staging site has {version} already, so it cannot rehearse this. Open {no}, and roll back its site {site} first.',
  'product.notFound': 'Product {id} has no product file. Add one under the site’s “Connect ERP”.',
  'proof.differs.remedy': 'A full comparison lists the rows.',
  'proof.trailOnly': 'The report was compared with the audit trail only.',
  'proof.viewChanged.remedy': 'An ordinary proof compares the target with its checksums from the cutover.',
  'quarantine.overall.remedy':
    'See why on the Quarantine tab, then correct the mapping or raise quarantine.maxPercent with “Edit plan”.',
  'quarantine.table.remedy':
    'See why on the Quarantine tab, then correct the mapping or set a limit in quarantine.tables with “Edit plan”.',
  'recovery.noPolicy': 'Site {site} has no backup policy. Set one under Backups.',
  'remedy.connectionUrl':
    'Correct the connection URL under Administration > Secrets, or set env:NAME where the worker runs.',
  'remedy.importCalendar': 'Import it under Administration > Calendars, or remove `hours`.',
  'remedy.listSites': 'Use a site from the list.',
  'review.noPolicy': 'Site {site} has no security policy. Set one under Security reviews.',
  'role.trainingRequired':
    'The role {role} needs a valid training record for the course {course}. Add one on the person’s page.',
  'run.restored':
    '{no} was restored from a backup. Check the real state of the site, then choose “Resume” and note what you found.',
  'secret.addFirst': 'The secret {name} does not exist. Store it under Administration > Secrets.',
  'service.numberConflict':
    'This number belongs to different records in the store and in Temporal, probably after a restore. An operator must reconcile the store with Temporal.',
  'service.workflowMissing':
    'The {what} is open, but its workflow {workflowId} is not running in Temporal. It is normally restarted within two minutes. If not, an operator must reconcile the store with Temporal.',
  'site.unknown': 'Site {site} does not exist.',
  'site.unknownModule': 'Module {module} does not exist.',
  'siteTest.noAgent':
    'Site agent {id} is revoked or not registered for this site. Enrol one under the site’s “Connect ERP”.',
  'siteTest.unsigned':
    'The customer has not signed this. Request the signature under the site’s “Connect ERP”.',
  'smoke.error.remedy':
    'Fix the target and retry, or correct cutover.smoke with “Edit plan”; the loaded rows are kept.',
  'smoke.noRows.remedy': 'Correct cutover.smoke with “Edit plan”; the loaded rows are kept.',
  'smoke.noRowsAsRole.remedy': 'Correct cutover.smoke with “Edit plan”; the loaded rows are kept.',
  'source.envNotAllowed':
    '{name} is not available to {tenant}. An operator can allow it with PERENNIAL_ENV_ALLOW={tenant}={key}, or you can store the URL under Administration > Secrets.',
  'source.noSecret': 'The secret {key} does not exist. Store it under Administration > Secrets.',
  'table.ambiguousDate':
    '"{text}" is ambiguous: the day or the month may come first. Write the year first, or choose the order in the form.',
  'table.damagedRow':
    'This line has bytes that are not valid {encoding}. Retype it, or name the right encoding in the form.',
  'table.encodingUnclear':
    'Cannot detect the encoding of the file. Save it as UTF-8 (Excel: "CSV UTF-8"), or name the encoding in the form, such as windows-1252, gbk or big5.',
  'table.noSuchSheet': 'The workbook has no sheet "{wanted}" with data. Choose one of {names} in the form.',
  'table.noVisibleSheet': 'The workbook has no visible sheet with data. Choose one of {names} in the form.',
  'table.otherSheet': 'The sheet "{name}" was not read. Import it in the form.',
  'table.wrongEncoding':
    'The file is not valid {encoding}. Save it as UTF-8, or name the right encoding in the form.',
  'target.ddl.notDrafted.remedy':
    "Use an empty schema in which the target's user may create objects, install missing extensions, or leave the table out of the draft.",
  'ticket.signaturesRequired': 'This fix needs signatures. Sign approval {no}.',
  'ticket.unknownName': 'The {what} {id} does not exist. Choose one from the list, or add it first.',
  'upgrade.plan.leftOut':
    'The plan no longer includes this site. Add it with “Edit plan”, or open another upgrade.',
  'upgrade.plan.unsigned': 'The current plan is not signed. Have it signed, then retry.',
  'ticketImport.unknownCustomer':
    'Customer "{name}" does not exist. Add it, or correct the name in the file.',
  'ticketImport.unknownSite': 'Site "{name}" does not exist. Add it, or correct the name in the file.',
  'workbook.extraDay':
    'The term is whole years and one day, which would be charged and get a year of allowances. Are whole years meant?',
  'workbook.similar': 'Does "{name}" correct "{old}", which the file no longer has, or is it new?',
  'servicePlan.whichTerms': 'Tick the included services, or choose an SLA.',
  'workbook.includes':
    'Which services do the contracts include? Until that is entered, none is shown as agreed or free, and tickets work as usual.',
  'workbook.asOf':
    'As of which day do the sums hold? Without an answer it is {date}. Statements that end before that day have no balance.',
  'statement.identical': '{no} already has this amount, date and reference, so nothing was added.',
  'entitlement.whichRequest': 'Which of the customer’s open requests ordered this work: {requests}?',
  'workbook.struck': 'This is struck through. Should it be imported?',
  'workbook.otherAmounts':
    'The columns {headings} are not imported, but may change what is owed. Head the agreed fee 年费 and the sum paid so far 已收, and choose the file again.',
  'plan.oldVersion.remedy': 'Set `version: 3` in the plan’s YAML, and check it again.',
  'deliver.stagingGone.remedy': 'Select Reload, which replaces them.',
  'workbook.mergedAmount':
    'An amount is merged over several contracts or payments in {ranges}. To divide it, give each row its own amount, and choose the file again.',
  'workbook.smallFee':
    'The fee is only {fee}. If it is in 万, add (万元) to the heading, and choose the file again.',
  'workbook.sameCustomer': 'Is "{name}" the same customer as "{other}"?',
  'workbook.excess':
    '{customer}: paid {paid} and unpaid {unpaid} are {gap} more than the fee of {fee}. Which is right? A debt of an earlier year needs that contract’s row.',
  'workbook.shortfall':
    '{customer}: paid {paid} and unpaid {unpaid} are {gap} less than the fee of {fee}. Is that a discount or a mistake?',
  'workbook.inviteOwner':
    '{name} has no invitation at {email} and cannot sign yet. After the import, have an administrator select “Invite” on this person’s page, and grant the owner’s role there if it is missing.',
  'ticketImport.noSite': 'The ticket names no customer and no site.',
  'ticketImport.moduleAssumed': 'Tickets that name no module show it as unknown.',
  'ticketImport.idTaken':
    '{id} of source "{source}" was already imported as {no}, with another title and opening time. Give this ticket another number.',
  'ticketImport.missingColumn':
    'The header has no column for {fields}. A ticket needs a number, a title and an opening time. The headings are: {found}.',
  'ticketImport.columnsIgnored': 'These columns are not imported: {headings}.',
  'ticketImport.replyCount': 'A reply that is only a number was taken for a count and left out.',
  'ticketImport.unknownAccount': 'The file has no name for the account {account}.',
  'ticketImport.unknownValue': '"{value}" is not a known {field}. Replace it with one of: {allowed}.',
  'ticketImport.valueIgnored': '"{value}" is not a known {field} ({allowed}), so the default is used.',
  'ticketImport.noState': 'The ticket has no state and no closing time. Add one.',
  'ticketImport.shortYear': '"{text}" has a two-digit year. Write all four digits.',
  'upgrade.site.mayHaveRun':
    'An installation or migration may already have changed data at this site. Roll the site back first. If you have restored it by hand, retry with "Run the step again".',
} as const;
