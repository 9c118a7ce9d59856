export const attachment = {
  'attachment.notUploaded': 'Upload the attachment first: POST /v1/attachments',
  'attachment.someMissing': 'An attachment has not been uploaded.',
  'attachment.hashFormat': 'Use the SHA-256 that POST /v1/attachments returned (64 hex digits).',
  'attachment.notFound':
    'The attachment does not exist. Customers read attachments through their ticket: /v1/tickets/NO/attachments/SHA256',
  'attachment.empty': 'Send the file as the request body.',
  'attachment.executable': 'Executable files ({type}) are not accepted. Put the file into an archive.',
} as const;
