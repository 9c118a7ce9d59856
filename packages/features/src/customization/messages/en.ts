export const labels = {
  'customization.singular': 'Customization',
  'customization.plural': 'Customizations',
} as const;

export const summary = {
  'estimate.title': 'Estimate for “{title}” ({no})',
  'estimate.request': 'You order this customization for {site}, for at most {hours} hours of work.',
  'estimate.asked': 'Requested: {description}',
  'estimate.scope': 'Scope: {note}',
  'estimate.time': 'It is delivered by {dueOn}. You then sign its acceptance.',
  'estimate.risk':
    'More hours need a new signature. A later upgrade may require the customization to be adapted.',
  'estimate.unchecked': 'The hours are the vendor’s own estimate.',
  'estimate.refusal': 'The work does not start, and no hours are counted. The vendor can estimate again.',
  'acceptance.title': 'Acceptance of “{title}” ({no})',
  'acceptance.request':
    'You accept this customization for {site} as delivered, and confirm {hours} hours of work.',
  'acceptance.delivered': 'Delivered: {note}',
  'acceptance.risk': 'The hours are final once you accept.',
  'acceptance.unchecked': 'The result and the hours are as the vendor reports them. Try it before you sign.',
  'acceptance.refusal': 'It goes back to the vendor to be delivered again. The hours are not settled yet.',
} as const;

export const errors = {
  'customization.cannot.estimate':
    '{no} cannot be estimated: it is waiting for the customer’s signature, or has ended.',
  'customization.cannot.deliver':
    '{no} can be delivered only once, after the customer has approved its estimate.',
  'customization.cannot.withdraw':
    '{no} cannot be withdrawn: it is waiting for the customer’s signature, or has ended.',
  'customization.hours': 'The customer approved {max} hours. Submit a new estimate for more.',
  'customization.product': 'Site {site} has only these products installed: {products}.',
  'customization.kindOrInterfaces': 'Give either a kind or a list of interfaces.',
  'customization.noInterfaces':
    'No interface is affected: none matches, or all have version {version} already.',
  'customization.ownGate': 'The health check or customization requests it itself.',
} as const;

export const help = {
  'customization': 'request, estimate and deliver customizations',
  'customization <no>': 'customization number',
  'customization --site': 'site ID',
  'customization request': 'request a customization',
  'customization --title': 'title',
  'customization --description': 'what is needed',
  'customization --ticket': 'the service request that ordered it, and that draws instead',
  'customization list': 'list customizations',
  'customization --state': 'only this state',
  'customization show': 'show a customization',
  'customization estimate': 'submit an estimate for the customer’s approval',
  'customization --hours': 'hours, in steps of 0.25',
  'customization --product': 'the product that it changes',
  'customization --due': 'delivery date, YYYY-MM-DD',
  'customization --note': 'what is delivered',
  'customization deliver': 'deliver it for the customer’s acceptance',
  'customization --works-with': 'product versions with which it works',
  'customization withdraw': 'withdraw it and release its hours',
  'customization --reason': 'reason',
  'customization protocol-change': 'open the changes for an interface’s new protocol version',
  'customization --kind': 'every interface of this kind, such as MES',
  'customization --interface': 'interface ID; can be repeated',
  'customization --to': 'new protocol version',
  'customization --risk': 'risk class',
  'customization --impact': 'impact',
  'customization --rollback-plan': 'rollback plan',
} as const;

export const pages = {
  'no': 'Number',
  'state': 'State',
  'sign': 'Review and sign',
  'approval': 'Approval',
  'rejectedBecause': 'Rejected: {reason}',
  'ticket': 'Ticket',
  'request': 'Request a customization',
  'titleField': 'Title',
  'description': 'What is needed',
  'hours': 'Hours',
  'product': 'Product',
  'deliverBy': 'Delivery date',
  'scope': 'Scope and acceptance criteria',
  'delivered': 'What was delivered',
  'worksWith': 'Works with versions',
  'by': 'Submitted by',
  'reason': 'Reason',
  'hoursHint': 'Leave it empty for the approved hours.',
  'step.estimate': 'Submit an estimate',
  'step.deliver': 'Deliver',
  'step.withdraw': 'Withdraw',
  'estimate': 'Estimate',
  'delivery': 'Delivery',
  'acceptedAt': 'Accepted',
  'customizations.empty': 'No customizations yet',
  'customizations.emptyHint': 'A request gets an estimate, which the customer approves before work begins.',
  'protocol': 'Change an interface protocol',
  'protocol.about': 'Opens one change for each customer that has such an interface, with the affected sites.',
  'protocol.kind': 'Interface kind',
  'protocol.version': 'New version',
  'protocol.risk': 'Risk',
  'protocol.impact': 'Impact',
  'protocol.rollback': 'Rollback plan',
} as const;

export const texts = {
  'unit.h': '{value} h',
  'sites': 'Sites',
  'site': 'Site',
  'requested': 'Customization {no} for {site} needs an estimate: {title}',
  'statement.estimate':
    'I approve the estimate of {hours} hours for customization {no} ({title}) at site {site}, to be delivered by {dueOn}. Scope: {note}',
  'statement.delivery':
    'I accept customization {no} ({title}) at site {site}, and confirm {hours} hours of work. Delivered: {note}',
  'customization.requested': 'Needs an estimate',
  'customization.estimated': 'Awaiting approval',
  'customization.approved': 'In development',
  'customization.delivered': 'Awaiting acceptance',
  'customization.accepted': 'Accepted',
  'customization.withdrawn': 'Withdrawn',
  'protocolChange': '{kinds} protocol {version}',
} as const;
