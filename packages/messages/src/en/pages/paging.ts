export const paging = {
  'paging.title': 'Paging',
  'paging.running': 'Paging {person}. Next step:',
  'paging.starting': 'Paging the person on call.',
  'paging.acknowledge': 'Acknowledge page',
  'paging.earlier': '{count, plural, one {Show # earlier attempt} other {Show # earlier attempts}}',
  'paging.channel.wecom': 'WeCom',
  'paging.channel.sms': 'SMS',
  'paging.channel.voice': 'Voice call',
  'paging.channel.email': 'Email',
  'paging.channel.wecom-kf': 'WeChat customer service',
  'paging.channel.wecom-robot': 'WeCom group robot',
  'paging.channel.webhook': 'Webhook',
  'paging.result.limited': 'Not sent: rate limit',
  'paging.result.failed': 'Failed: {error}',
  'paging.ended.acknowledged': 'Acknowledged by {person}',
  'paging.ended.lowered': 'Stopped: no longer a P1',
  'paging.ended.closed': 'Stopped: resolved or cancelled',
  'paging.ended.expired': 'Nobody acknowledged within 24 hours',
  'paging.ended.nobody': 'Nobody could be paged. Check the rota and its people’s contact details.',

  'preferred.channel': 'Notify me by',
  'preferred.save': 'Save',
  'preferred.hint':
    'If this channel fails, you get an email instead. When you are on call, pages use every channel.',
  'preferred.onlyEmail':
    'Only email can reach you now. For WeCom or SMS, an administrator sets up the channel and adds your WeCom ID or phone number.',
} as const;
