import { improvement } from '@perennial/domain/contracts/improvement/record';
import { majorIncident } from '@perennial/domain/desk/major-incident/record';
import { savedReply } from '@perennial/domain/desk/saved-reply/record';

/** The platform's record types. */
export const records = { improvements: improvement, savedReplies: savedReply, majorIncidents: majorIncident };
