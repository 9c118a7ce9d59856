import type { Hooks } from '../../hooks.ts';
import { correctedClauses } from './queries/acknowledgements.ts';

export const hooks: Hooks = { correctedClauses };
