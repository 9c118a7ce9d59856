export const attachment = {
  'attachment.notUploaded': 'Upload the attachment first: POST /v1/attachments',
  'attachment.someMissing': 'An attachment has not been uploaded.',
} as const;
