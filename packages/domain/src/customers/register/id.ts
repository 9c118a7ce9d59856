import { z } from 'zod';
import { rule } from '../../input/rule.ts';

export const registerId = z.string().regex(/^[a-z0-9][a-z0-9._-]{0,62}$/, rule('input.id'));

/** Customers read it beside each version, so it can be the product's own name. */
export const productId = z
  .string()
  .regex(/^[A-Za-z0-9\u3400-\u9fff][\w\u3400-\u9fff.-]{0,62}$/, rule('input.productId'));
