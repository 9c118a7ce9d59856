import type { Hooks } from '../hooks.ts';
import { againstRenewal } from './actions/signed-terms.ts';

export const hooks: Hooks = { againstRenewal };
