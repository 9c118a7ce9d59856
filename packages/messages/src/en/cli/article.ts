export const article = {
  'article.outcome.created': 'created',
  'article.outcome.updated': 'updated',
  'article.outcome.unchanged': 'unchanged',
  'article.outcome.published': 'published',
  'article.outcome.skipped': 'skipped',
  'article.outcome.failed': 'failed',
  'article.someFailed':
    '{count, plural, one {# file} other {# files}} failed. Fix the causes above, and run the command again.',
  'article.unreadable': 'Cannot read the folder {name}: {cause}',
  'article.noFiles': '{name} has no Markdown (.md) or Word (.docx) file.',
  'article.otherFile': 'It is neither a Markdown (.md) nor a Word (.docx) file.',
  'article.fileOutside': 'The file is outside the folder. Copy it into the folder.',
  'article.fileMissing': 'The file does not exist.',
  'article.fileTooLarge': 'The file is larger than 25 MB.',
  'article.empty': 'The file has no text, or only a title.',
  'article.tooLong':
    'The text has {length, number} characters, and an article at most {max, number}. Split the file.',
  'article.oldOrEncrypted':
    'The file is encrypted, or in the old .doc format. Save it in Word as .docx without a password.',
  'article.damaged':
    'The file is damaged, or is not in the .docx format. Save it in Word as .docx. ({cause})',
  'article.wordPart': 'A part of the document was left out: {message}',
  'article.wordObjects':
    'Charts, SmartArt or embedded files were left out. Paste them into the document as pictures.',
  'article.frontMatter': 'The front matter is not valid YAML: {cause}',
  'article.ignoredProperty': 'Articles have no property “{name}”, so it was left out.',
  'article.htmlAsText': 'The text has HTML tags, which the article shows as text.',
  'article.pictureLeftOut': 'Picture {name} was left out. {cause}',
  'article.notPicture': 'Save it as PNG, JPEG, GIF or WebP.',
  'article.remotePicture':
    'Picture {name} is on the web, and became a link. To show it, save it in the folder.',
  'article.linkLeftOut': 'The link to {name} became plain text, because that file is not an article.',
  'article.editedSince':
    'The file has changed, but somebody has edited its article since the last import. Make the change in the console.',
  'article.keptEdit': 'Somebody has edited the article since its import, so it was left as it is.',
  'article.sameFile': 'The same text was already imported from {path}.',
  'article.sameTitle':
    '{no} has the same title, and came from {path}. To update it, use that file name, with the first part of the path as --source. For a separate article, change the title.',
  'article.nextSubmit': 'To submit the drafts for review, run the command again with --submit.',
  'article.nextPublish':
    'After the review, another lead, QA or administrator runs: perennial article publish --source "{source}"',
  'article.unknownSource':
    'No article was imported from “{source}”. Give the folder’s name, without its path.',
  'article.notInReview': 'It is a draft. Submit it in the console, or import its folder with --submit.',
  'article.hasFindings':
    'Every customer could see these personal details: {details}. Remove them, or accept them in the console.',
} as const;
