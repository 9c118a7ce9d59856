import { isoIn } from '@perennial/domain/calendar/iso';
import { present } from '@perennial/service-kit/response';

const chinaTime = isoIn('Asia/Shanghai');

/** `present` for migrations and upgrades, whose instants have the offset +08:00. */
export const presentRun: typeof present = (schema, record) => present(schema, record, chinaTime);
