/**
 * The banner shown for as long as autosave fails and work is at risk. Its button opens "Saved runs", which exports the work as
 * files.
 */
import { Banner, BannerText } from '../../components/Banner.tsx';
import { Button } from '../../components/Button.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { versionConflict } from '../../persistence/openDatabase.ts';

export function UnsavedWorkBanner() {
  const messages = useMessages().savedRuns;
  const { overlay } = useApp();
  const conflict = versionConflict();
  return (
    <Banner
      variant="alert"
      role="alert"
      buttons={<Button onClick={() => overlay.getState().open('savedRuns')}>{messages.exportRuns}</Button>}
    >
      <BannerText>{conflict === undefined ? messages.autosaveFailed : messages.versionConflict[conflict]}</BannerText>
    </Banner>
  );
}
