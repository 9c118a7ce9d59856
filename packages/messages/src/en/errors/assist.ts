export const assist = {
  'chat.tooFast':
    'You have sent {max} messages in {minutes, plural, one {a minute} other {# minutes}}. Please wait a moment',
  'chat.textOrChoice': 'Give either text or attachments, or else choice',
  'widget.notFound': 'This chat is not set up, or is turned off',
  'widget.badToken': 'The chat’s token was refused: {detail}',
  'widget.sharedKey': 'The widget of another customer has the same signing key. Give each customer its own',
  'widget.expired': 'The chat’s session has expired. Reload the page',
  'widget.badOrigin': 'Enter an origin without a path or wildcard, such as https://erp.example.com',
  'widget.notPicture': 'Only PNG, JPEG, GIF and WebP pictures can be sent. Remove the file, and send again',
  'widget.pictureTooLarge': 'A picture can have at most {max} MB. Remove it, and send again',
} as const;
