/** Parses a mail with postal-mime. Lazy-loaded. */
import PostalMime, { type Attachment } from 'postal-mime';

export interface Mail {
  /** The sender's address, or else the name. */
  readonly from: string;
  readonly subject: string;
  readonly text: string;
  readonly html: string;
  /** Forwarded mails are among them. */
  readonly attachments: readonly MailAttachment[];
}

interface MailAttachment {
  readonly name: string;
  readonly data: Uint8Array;
  /** A picture in the text, or a digital signature. */
  readonly isMailPart: boolean;
}

/** @returns undefined if it exceeds the parser's limits */
export async function parseMail(data: Uint8Array): Promise<Mail | undefined> {
  const mail = await PostalMime.parse(data, { forceRfc822Attachments: true }).catch(() => undefined);
  if (mail === undefined) return undefined;
  const { from, subject = '', text = '', html = '', attachments } = mail;
  return { from: from?.address || from?.name || '', subject, text, html, attachments: attachments.map(attachmentOf) };
}

function attachmentOf({ filename, mimeType, disposition, related, content }: Attachment, index: number): MailAttachment {
  const isInlineImage = mimeType.startsWith('image/') && (related === true || disposition !== 'attachment');
  return {
    name: filename || `${index + 1} (${mimeType})`,
    data: new Uint8Array(content as ArrayBuffer), // a string only with the option `attachmentEncoding`
    isMailPart: isInlineImage || /(?:pkcs7|pgp)-signature$/.test(mimeType),
  };
}
