import type { IntakeWork } from '../../intake-work.ts';
import { recordAgentResults } from './actions/results.ts';

export const intakeWork: IntakeWork = { onCheckResults: recordAgentResults };
