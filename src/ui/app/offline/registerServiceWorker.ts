/** Registers the service worker for offline use. An update is offered in a toast and installed only if the user accepts. */
import type { AppServices } from '../../core/appContext.tsx';

/** Does nothing where service workers are unavailable: outside a secure context, or in some private windows. */
export async function registerServiceWorker(app: AppServices): Promise<void> {
  const { serviceWorker } = navigator as { readonly serviceWorker?: ServiceWorkerContainer };
  if (serviceWorker === undefined) return;
  // Registration fails offline or when forbidden, and some blockers make it resolve to undefined.
  const registration: ServiceWorkerRegistration | undefined = await serviceWorker
    .register('./sw.js', { updateViaCache: 'none' })
    .catch(() => undefined);
  if (registration === undefined) return;
  const offer = () => {
    const { waiting } = registration;
    if (waiting === null || serviceWorker.controller === null) return;
    const activate = () => {
      serviceWorker.addEventListener('controllerchange', () => window.location.reload(), { once: true });
      waiting.postMessage('begin');
    };
    app.toasts.getState().show({
      text: (messages) => messages.persistence.newVersion,
      undo: activate,
      button: (messages) => messages.persistence.update,
      tone: 'done',
    });
  };
  offer();
  registration.addEventListener('updatefound', () => {
    registration.installing?.addEventListener('statechange', offer);
  });
}
