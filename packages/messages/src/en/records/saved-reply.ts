export const savedReply = {
  'singular': 'Saved reply',
  'plural': 'Saved replies',
  'field.title': 'Name',
  'field.text': 'Text',
  'state.active': 'Active',
  'state.retired': 'Retired',
  'field.action': 'Action',
  'field.assignee': 'Assign to',
  'field.tags': 'Tags to add',
  'action.answer': 'Resolve the ticket',
  'action.hold': 'Wait for the customer',
} as const;
