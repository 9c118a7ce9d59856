import { instant, model } from '@perennial/service-kit/response';
import { z } from 'zod';

export const secretSchema = model('Secret', { name: z.string(), createdAt: instant, by: z.string() });
