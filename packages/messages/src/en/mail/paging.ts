export const paging = {
  'paging.subject': 'P1 page: [{no}] {title}',
  'paging.triage.subject': 'Possible emergency: {title}',
  'paging.triage.text':
    'A message may report an outage. It is in the triage inbox; handle it to stop the paging.',
  'paging.triage.about': 'triage inbox',

  'wecom.acknowledge': 'Acknowledge',
  'wecom.open': 'Open',
  'wecom.acknowledged': 'Acknowledged',
  'wecom.ended': 'No longer needed',
  'wecom.notAllowed': 'Not permitted',
  'wecom.useConsole': 'Use the console',
  'wecom.textOnly': 'This app takes only text. Please add pictures and files to the ticket in the console.',
  'wecom.recalled': 'The customer recalled a message in WeChat.',
  'wecom.historyIncomplete':
    'Parts of this chat history are not shown. The original data is in chat-history.json.',
  'wecom.lastMessage':
    'WeChat allows no further messages until you write again. Send anything to keep getting updates here.',
  'wecom.test.subject': 'Test from Perennial',
  'wecom.test.text': 'This robot is set up.',
} as const;
