import { authors, everybody, readers } from '@perennial/domain/platform/access/rules';
import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  uses: ['training'],
  permissions: {
    'document.read': everybody,
    'document.write': authors,
    // Distribution, periodic review, withdrawal and destruction.
    'document.control': ['lead', 'qa', 'administrator'],
    // One's own reading or training.
    'document.confirm': [...readers, 'administrator', 'security-administrator'],
  },
  subjects: { revision: '/documents/' },
});
