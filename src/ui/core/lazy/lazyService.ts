/** Lazy-loads a service on its first use, once per app. */
import type { AppServices } from '../appContext.tsx';

/**
 * The returned function resolves to undefined if a chunk fails to load. A toast reports the failure, and the next call tries again.
 *
 * @param create imports and creates the service; undefined if a service that it needs failed to load
 */
export function lazyService<T>(create: (app: AppServices) => Promise<T | undefined>): (app: AppServices) => Promise<T | undefined> {
  const services = new WeakMap<AppServices, Promise<T | undefined>>();
  const load = async (app: AppServices) => {
    const service = await create(app).catch(() => void app.actions.reportChunkError());
    if (service === undefined) services.delete(app);
    return service;
  };
  return (app) => {
    const loading = services.get(app) ?? load(app);
    services.set(app, loading);
    return loading;
  };
}
