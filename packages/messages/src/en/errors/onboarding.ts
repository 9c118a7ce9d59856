export const onboarding = {
  'contract.correctsFromStart':
    'This contract is still being entered, so the change applies from its first day, {from}. For a later amendment, give its effective date.',
  'contract.paysFromNow':
    'The new fee, tax and payment terms apply from today. Instalments that were charged keep their dates. If the contract has always said this, give {from} as the effective date.',
  'contract.extraDay':
    'The term {from} to {to} includes both days, so its last day starts another contract year, with a fee and allowances of its own. Is the last day meant to be {last}?',
  'contract.creditsWithoutSla': 'Late tickets earn no credit until the contract’s SLA is entered.',
  'servicePlan.unknown': 'There is no service plan "{text}". Add it first, or use one of: {plans}.',
  'servicePlan.nameTaken': 'Another service plan is named {name}.',
  'servicePlan.notFollowed': 'Contract {id} has ended, or was not made from the service plan {name}.',
  'servicePlan.overlap':
    'The customer already has contract {id} for these days. Amend that one, or choose other dates.',
  'servicePlan.amends': 'This amends contracts.',
  'workbook.at': '{cells}: {cause}',
  'workbook.tooMany':
    'A workbook may have {customers, number} customers, and {entries, number} contracts and dated payments together. Split the file by customer.',
  'workbook.tickets': 'This is a sheet of tickets. Import the customers first, and this file as tickets.',
  'workbook.codeTaken': 'This number already belongs to {name}.',
  'workbook.rowSkipped': 'Not imported: the row is a total, or has no customer data.',
  'workbook.noCustomer': 'Enter the name of the customer.',
  'workbook.continues': 'No customer is named, so the row belongs to the customer above it.',
  'workbook.badEmail': '"{text}" is not an email address.',
  'workbook.firstEmail': 'Only the first address is imported. Give each contact a row.',
  'workbook.tooLong': 'Shorten this to {max} characters.',
  'workbook.yesOrNo': 'Write yes or no instead of "{text}".',
  'workbook.whichOwner': 'Several contacts are named {name}. Add the column "Owner email".',
  'workbook.ownerStays': '{name} stays an owner until an administrator revokes the role.',
  'workbook.invitationCancelled': 'The import cancels the invitation to the former address {email}.',
  'workbook.inviteOwner':
    '{name} has no invitation at {email} and cannot sign yet. After the import, an administrator can invite them with `perennial customer release {customer} --owners-trained-on DATE`, which also grants the role.',
  'workbook.accountStays':
    '{name} has an account at {email}, which keeps its access. If that address is somebody else’s, have an administrator deactivate this person and add the owner again.',
  'workbook.sharedEmail':
    '{email} is also used for another customer or person, and only one of them can be invited to sign. Give this owner a different address for each customer (an alias of the same mailbox works), and import again.',
  'workbook.termsContinued':
    'The contract continues the clauses of {id}, including any tax, credits and text clauses.',
  'workbook.termsNotContinued':
    'The contract has only the clauses of its plan, not those of {id}. To continue those, name no plan.',
  'workbook.scheduleNotContinued':
    'The payment schedule of {id} does not fit this row’s fee, term or payment frequency, and is not continued.',
  'workbook.noOwner':
    'There is no owner with an email address, so nobody can confirm or sign for this customer yet. Fill in the columns "Owner" and "Owner email", or add the owner later on the customer’s page.',
  'workbook.noSite': 'No site is named, so one is created with the name of the customer.',
  'workbook.noStart': 'There is no start date, so the term is taken as whole years up to its end.',
  'workbook.noEnd': 'There is no end date, so the term is taken as one year.',
  'workbook.noTerm':
    'Enter the dates of the contract that this sum belongs to, or the number of a contract in this file.',
  'workbook.endsBeforeStart': 'The contract ends on {to}, before it starts on {from}.',
  'workbook.extraDay':
    'The term is whole years and one day, which would be charged and get a year of allowances. Are whole years meant? Answer with --extra-day drop or keep (API: extraDay).',
  'workbook.dayDropped': 'The term ends one day earlier, after whole years.',
  'workbook.badAmount': '"{text}" is not an amount. Write it as 120000, ¥120,000 or 12万.',
  'workbook.refund':
    '"{text}" is a refund. Subtract it from the payment that it returns, or delete the row and record the refund after the import.',
  'workbook.otherAmounts':
    'The columns {headings} are not imported, but may change what is owed. Head the agreed fee 年费 and the sum paid so far 已收, or answer with --other-amounts ignore (API: otherAmounts).',
  'workbook.otherCurrency': 'Enter this sum in {currency}, the currency of the fee.',
  'workbook.struck':
    'This is struck through. Answer with --struck omit to leave it out, or with --struck keep (API: struck).',
  'workbook.mergedAmount':
    'An amount is merged over several contracts or payments in {ranges}. Give each row its own amount, or answer with --merged-amount once or each (API: mergedAmount).',
  'workbook.smallFee':
    'The fee is only {fee}. If it is in 万, add (万元) to the heading. If it is right, answer with --small-fee yuan (API: smallFee).',
  'workbook.largeFee': 'The fee is 100 million yuan or more. Check it against the unit in the heading.',
  'workbook.totalSpread': 'The amount is taken as that of the whole term, and converted to an annual fee.',
  'workbook.paidUnclear': 'The sum paid cannot be worked out from this. Enter an amount.',
  'workbook.unpaidAboveFee':
    'More is unpaid than the contract costs. Enter older debts with their own contract, or in a column "Opening balance".',
  'workbook.differs':
    'Another row of this contract has a different value. If they are separate contracts, give each its number.',
  'workbook.samePayment':
    'The same amount and date are on another row, and count once. To count both, give each its own “Payment reference”.',
  'workbook.paymentsKept':
    'Payments of an earlier import are not in this file, and stay. Reverse a wrong one on the contract’s statement.',
  'workbook.balanceIsDue':
    'Taken as due on the sheet’s date; later instalments are charged on top. If it is what is left of the whole fee, name the column “Unpaid”.',
  'workbook.titleKept':
    'The contract exists already and keeps its title. To show this number, amend the title.',
  'workbook.balanceIgnored': 'Not imported: the balance follows from the fee and the sum paid.',
  'workbook.paymentsAboveSum': 'The dated payments add up to more than the sum paid.',
  'workbook.sumIncludesPayments': 'The sum paid is taken to include the dated payments.',
  'workbook.overpaid': 'More was paid than the fee for the whole term.',
  'workbook.nothingPaid': 'No sum paid is given, so the fee counts as unpaid.',
  'workbook.valueIgnored': '"{text}" is not recognised, and is not imported.',
  'workbook.sameContract':
    'The term and fee repeat, so this is one contract. Give separate contracts their own numbers.',
  'workbook.contractByDate': 'The payment goes to the contract that ran on its date.',
  'workbook.twoVersions':
    'The contract at {cell} starts on the same day, but differs. Correct one, or give each its site or contract number.',
  'workbook.overlap':
    'It overlaps the contract at {cell}. Both are charged, and tickets follow the one that starts later.',
  'workbook.noPlan': 'No service plan is named, so {name} ({nameZh}) applies.',
  'workbook.noFee': 'No fee is given, so nothing is charged.',
  'workbook.notInForce': 'No contract is in force today, so the customer is not covered for tickets.',
  'workbook.badContract': 'The contract is invalid ({path}): {cause}',
  'workbook.editedSince': 'Not imported: another value was entered in Perennial, and stays.',
  'workbook.paidSince':
    'Not imported: payments were also recorded in Perennial, and might count twice. Correct the opening position or the payments of the contract instead.',
  'workbook.ownTerms': 'The contract was not made from a service plan, and keeps its own terms.',
  'workbook.amendedSince':
    'Not imported: contract {id} has been amended in Perennial. Amend it again to change its terms.',
  'workbook.needsSignature':
    'Contract {id} is in use, so the correction takes effect only when the customer’s owner signs it. The import requests the signature.',
  'workbook.signaturePending':
    'An amendment of contract {id} is waiting for a signature. Import again once it is decided.',
  'workbook.similar':
    'Does "{name}" correct "{old}", which the file no longer has, or is it new? Answer with --similar correct or add (API: similar).',
  'workbook.nameOnly':
    '"{name}" has no other data, and is not imported. If it is a customer, add a site, contact or date.',
  'workbook.shortfall':
    '{customer}: paid {paid} and unpaid {unpaid} are {gap} less than the fee of {fee}. Is that a discount or a mistake? Answer with --difference discount, paid or unpaid (API: difference).',
  'workbook.excess':
    '{customer}: paid {paid} and unpaid {unpaid} are {gap} more than the fee of {fee}. Which is right? A debt of an earlier year needs that contract’s row. Answer with --difference paid or unpaid (API: difference).',
  'workbook.sameCustomer':
    'Is "{name}" the same customer as "{other}"? Answer with --same-customer yes or no (API: sameCustomer). Otherwise it is a new customer.',
  'workbook.asOf':
    'As of which day do the sums hold? Without an answer it is {date}. Statements that end before that day have no balance. Answer with --as-of (API: asOf).',
  'workbook.includes':
    'Which services do the contracts include? Until that is entered, none is shown as agreed or free, and tickets work as usual. Answer with --includes or --plan (API: includes, plan).',
  'workbook.badAnswer': 'Answer with one of: {allowed}. For single cells, write F2=answer,F7=answer.',
  'workbook.differenceSettled':
    '{customer}: {answer, select, discount {the difference of {gap} is booked as a discount} unpaid {the sum paid is corrected by {gap}} other {the sum unpaid, which is off by {gap}, is ignored}}.',
  'workbook.severalSimilar':
    '"{name}" becomes a new customer, although it resembles both "{other}" and "{second}". If it is one of them, write the full name.',
  'workbook.titleDate': 'The sums hold as of {date}, as the title says.',
  'workbook.titleDateDoubted':
    'The title’s date {date} is not used: it is in the future, before a payment, or one of several.',
  'workbook.statusIgnored':
    'The status "{text}" is not understood, so the contract runs and is charged by its dates. If it has ended, write "terminated".',
  'workbook.notExpired':
    'The status is "{text}", but the contract runs and is charged until {to}. Correct the date, or write "terminated".',
  'workbook.neverRan':
    'The contract is void, unsigned or ended before it began, so it and its sums are not imported. If it exists already, it stays as it is.',
  'workbook.endedEarly': 'The contract ends early, on {date}, and is charged up to that day.',
  'workbook.endAssumed':
    'The contract is terminated, but no day is given. It ends on {date} and is charged up to that day. For another day, add the column "Termination date".',
  'workbook.invoicedInFull':
    'Taken to mean that the fee for the whole term is invoiced. Otherwise write the sum.',
  'workbook.invoicedDiffers':
    'The contract’s rows give different sums invoiced, so none is imported. For single invoices, add the column "Invoice number".',
  'workbook.invoicedOnce':
    'The sum invoiced repeats on several rows, and counts once. For single invoices, add the column "Invoice number".',
  'workbook.overInvoiced': 'More is invoiced than the fee for the whole term.',
  'workbook.recordedSince':
    'Invoices or discounts were also recorded in Perennial, so this sum is not imported: it might count twice. Correct the opening position instead.',
  'workbook.cellIgnored': 'This cell is not imported. {cause}',
  'workbook.whichContract':
    'This cell is not imported, because the row names no contract by its number or dates.',
  'workbook.scientific':
    'The amount is in scientific notation, so Excel may have rounded it. Enter all of its digits.',
  'workbook.totalDiffers':
    'The contract amount does not match the annual fee and the term. Only the annual fee is charged.',
  'workbook.shareDiffers': 'This disagrees with the sum unpaid. Correct one of the two.',
  'workbook.lengthDiffers': 'This length disagrees with the dates, which are imported instead.',
  'workbook.unpaidWithoutFee': 'The row has no fee, so the sum unpaid is not imported.',
  'workbook.instalmentsIgnored':
    '"{text}" is no known payment frequency. A new contract is billed as its plan says, or else yearly in advance.',
  'workbook.builtInPlan':
    '{name} ({nameZh}) is a built-in plan, which promises all twelve services without limit and an SLA around the clock. If yours differs, edit the plan first, or correct the service terms after the import.',
  'workbook.columnIgnored':
    'The {hidden, select, true {hidden column} other {column}} "{heading}" is not imported. {topic, select, serial {It only counts the rows.} remark {Services, discounts or endings that it mentions have no effect; enter them on the contract’s page.} staff {Reminders go to the leads until a site has an account manager.} money {It changes no fee, balance or statement.} terms {It creates no allowance or SLA; enter those as service terms.} other {Its content stays only in your file.}}',
  'servicePlan.badIncludes':
    'List each service once, as in desk,training=2,customization=5d. The services are: {services}.',
  'servicePlan.whichTerms':
    'Give either the terms (--includes, --sla or --plan), or --keep, or --unknown. The API’s fields have the same names.',
  'newCustomer.nameTaken': 'A customer named {name} already exists.',
  'newCustomer.idTaken': 'The ID {id} is already in use.',
  'newCustomer.noStart': 'Give the contract’s first day.',
} as const;
