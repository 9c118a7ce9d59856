import type { Hooks } from '../../hooks.ts';
import { againstRenewal } from './actions/signed-terms.ts';
import { openOffer } from './queries/open-offer.ts';

export const hooks: Hooks = { againstRenewal, openOffer };
