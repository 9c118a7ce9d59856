import { z } from 'zod';
import { registerId } from '../../../customers/register/id.ts';
import { unknownPlace } from './rules.ts';

export const placeFilter = registerId.or(z.literal(unknownPlace)).describe('An id, or `?` for unknown');
