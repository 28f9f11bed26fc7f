/** A button that copies the link to a lesson or scene. If the browser refuses, it shows the link for copying by hand. */
import { useEffect, useRef, useState } from 'react';
import { Button } from '../../components/Button.tsx';
import { copyFieldToClipboard } from '../../components/copyToClipboard.ts';
import { Icon } from '../../components/Icon.tsx';
import { useMessages } from '../../core/appContext.tsx';
import { thisCopy } from '../../core/hosting/thisCopy.ts';
import { fetchNetworkUrls } from '../../features/share/networkUrls.ts';

/** The page's address for other people, chosen as for a shared run. Undefined: this copy makes no links. */
export function usePageUrl(): string | undefined {
  const [networkUrl, setNetworkUrl] = useState<string>();
  useEffect(() => void fetchNetworkUrls().then(([first]) => setNetworkUrl(first)), []);
  return networkUrl ?? thisCopy().linkUrl;
}

export function CopyLinkButton({ link, isIconOnly }: { readonly link: string; readonly isIconOnly?: boolean }) {
  const messages = useMessages().contentLinks;
  const field = useRef<HTMLInputElement>(null);
  const button = useRef<HTMLButtonElement>(null);
  const [status, setStatus] = useState<'idle' | 'copied' | 'failed'>('idle');
  const isFailed = status === 'failed';

  async function copy(): Promise<void> {
    const isCopied = await copyFieldToClipboard(field.current);
    if (isCopied) button.current?.focus(); // selecting the field took the focus
    setStatus(isCopied ? 'copied' : 'failed');
  }

  return (
    <>
      <input
        ref={field}
        readOnly
        value={link}
        className={isFailed ? undefined : 'visually-hidden'}
        tabIndex={isFailed ? 0 : -1}
        aria-hidden={!isFailed}
        aria-label={messages.copy}
      />
      <Button
        ref={button}
        kind="quiet"
        data-action="copyLink"
        data-icon={isIconOnly ? 'only' : undefined}
        title={isIconOnly ? `${messages.copy}\n${link}` : link}
        onClick={() => void copy()}
        onBlur={() => setStatus((now) => (now === 'copied' ? 'idle' : now))}
      >
        <Icon name={status === 'copied' ? 'check' : 'link'} />
        <span className={isIconOnly ? 'visually-hidden' : undefined}>{status === 'copied' ? messages.copied : messages.copy}</span>
      </Button>
    </>
  );
}
