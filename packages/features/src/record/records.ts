import { improvement } from '@perennial/domain/improvement/record';
import { majorIncident } from '@perennial/domain/major-incident/record';
import { savedReply } from '@perennial/domain/saved-reply/record';

/** The platform's record types. */
export const records = { improvements: improvement, savedReplies: savedReply, majorIncidents: majorIncident };
