export const savedReply = {
  'singular': 'Saved reply',
  'plural': 'Saved replies',
  'field.title': 'Name',
  'field.text': 'Text',
  'state.active': 'Active',
  'state.retired': 'Retired',
} as const;
