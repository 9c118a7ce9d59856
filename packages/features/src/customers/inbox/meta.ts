import { authors, readers } from '@perennial/domain/platform/access/rules';
import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({
  uses: ['lookup'],
  permissions: {
    'inbox.read': [...readers, 'administrator', 'security-administrator'],
    'inbox.team': authors,
  },
});
