import {
  chromiumPath,
  commonSettings,
  consoleUrl,
  defineEnv,
  storeSettings,
} from '@perennial/service-kit/env';
import { proxySettings } from '@perennial/service-kit/proxy-settings';

export const settings = {
  ...commonSettings(4300),
  ...proxySettings,
  ...storeSettings,
  CHROMIUM_PATH: chromiumPath,
  CONSOLE_URL: consoleUrl,
};

export const readSettings = () => defineEnv(settings);
