export const attachment = {
  'attachment.notListed': 'Each name must belong to a hash in `attachments`.',
  'attachment.notUploaded': 'Upload the attachment first: POST /v1/attachments',
  'attachment.someMissing': 'An attachment has not been uploaded.',
  'attachment.hashFormat': 'Use the SHA-256 that POST /v1/attachments returned (64 hex digits).',
  'attachment.notFound':
    'The attachment does not exist. Customers read attachments through their ticket: /v1/tickets/NO/attachments/SHA256',
  'attachment.lost':
    'Attachment {hash} is missing from {storage}. Ask the operator to restore it from a backup.',
  'attachment.corrupted':
    'Attachment {hash} is corrupted in {storage}. Ask the operator to restore it from a backup.',
  'attachment.bucketFailed': 'A request to the S3 storage of attachments failed ({reason}). Try again later.',
  'attachment.bucketRefused':
    'The bucket could not be used, either as a path ({path}) or as a subdomain with --virtual-host ({subdomain}).',
  'attachment.noBucket': 'No S3 bucket is connected. Connect one with `perennial storage connect`.',
  'attachment.bucketTest': 'The bucket did not return a test object as it was written.',
  'attachment.otherBucket':
    'Attachments missing or corrupted at the new location: {count}. Copy the objects there first.',
  'attachment.bucketInUse': 'The bucket is still in use.',
  'attachment.purged':
    'This file was deleted on {date}, because its retention period had ended or its sender was erased.',
  'attachment.empty': 'Send the file as the request body.',
  'attachment.executable': 'Executable files ({type}) are not accepted. Put the file into an archive.',
} as const;
