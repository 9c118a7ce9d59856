import { authors } from '@perennial/domain/platform/access/rules';
import { defineFeature } from '@perennial/feature-kit/define';

export const meta = defineFeature({ permissions: { 'outside-work.write': authors } });
