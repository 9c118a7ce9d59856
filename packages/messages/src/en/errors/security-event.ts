export const securityEvent = {
  'securityEvent.aboutYou': 'This event is about you, so someone else must review it.',
  'securityEvent.reviewed': '{by} has already reviewed this event. Nothing was changed.',
  'securityEvent.notFound': 'Security event {id} does not exist.',
} as const;
