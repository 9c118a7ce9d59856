import type { Routes } from '../../deps.ts';
import type { AuthRoutes } from '../identity/index.ts';
import { eraseRoutes } from './erase.ts';
import { peopleRoutes } from './invite.ts';
import { resetRoutes } from './reset.ts';
import { peopleRoleRoutes } from './roles.ts';
import { trainingRoutes } from './training.ts';

export const accountRoutes: AuthRoutes[] = [peopleRoutes, resetRoutes];

export const personRoutes: Routes[] = [peopleRoleRoutes, eraseRoutes, trainingRoutes];
