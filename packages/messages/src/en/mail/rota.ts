export const rota = {
  'rota.changed.subject': 'On-call change: {rota}',
  'rota.changed.text': '{actor} changed the rota {rota}. The schedule is now:',
  'rota.shift': '{from} to {to}: {person} (previously {old})',
  'rota.retired.subject': 'On-call rota retired: {rota}',
  'rota.retired.text': 'The rota {rota} was retired, and you are no longer on call for it. Reason: {reason}',
  'rota.nobody': 'nobody',
  'rota.gap.subject': 'Gap in the on-call rota {rota}',
  'rota.gap.text':
    'From {from} to {to}, {reason, select, deactivated {{person} is on call but is deactivated} noRole {{person} is on call but has no role that works on tickets} unreachable {{person} is on call but has no contact details} other {nobody is on call}}. Add an override on the On-call page, or change the rota.',
  'rota.calendar': 'On-call',
  'rota.event': 'On call: {person} ({rota})',
} as const;
