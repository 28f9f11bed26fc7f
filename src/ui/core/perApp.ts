/** Creates a service on its first use, once per app. */
import type { AppServices } from './appContext.tsx';

export function perApp<T extends object>(create: (app: AppServices) => T): (app: AppServices) => T {
  const services = new WeakMap<AppServices, T>();
  return (app) => {
    const service = services.get(app) ?? create(app);
    services.set(app, service);
    return service;
  };
}
