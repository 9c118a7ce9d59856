import type { Routes } from '../../api-deps.ts';
import type { AuthRoutes } from '../identity/api/index.ts';
import { activationRoutes } from './api/activation.ts';
import { eraseRoutes } from './api/erase.ts';
import { erasureReviewRoutes } from './api/erasure-review.ts';
import { peopleRoutes } from './api/invite.ts';
import { overviewRoute } from './api/overview.ts';
import { resetRoutes } from './api/reset.ts';
import { peopleRoleRoutes } from './api/roles.ts';

export const accountRoutes: AuthRoutes[] = [peopleRoutes, overviewRoute, resetRoutes, activationRoutes];

export const routes: Routes[] = [peopleRoleRoutes, erasureReviewRoutes, eraseRoutes];
