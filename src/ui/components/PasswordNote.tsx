/** Names the stand-ins that replace a run's hidden passwords, and the users whose password cannot be replaced. */
import type { RunWithStandIns } from '../../workers/index.ts';
import { useMessages } from '../core/appContext.tsx';

interface PasswordNoteProps {
  /** The exported parts of one run. */
  readonly exports: readonly RunWithStandIns[];
  readonly className: string | undefined;
}

export function PasswordNote({ exports, className }: PasswordNoteProps) {
  const messages = useMessages().share;
  const logins = new Set(exports.flatMap(({ standIns }) => standIns).map(({ user, standIn }) => `${user}:${standIn}`));
  const exposedUsers = new Set(exports.flatMap((each) => each.exposedUsers));
  return (
    <>
      {logins.size > 0 && (
        <p className={className}>
          {messages.standIns} <code translate="no">{[...logins].join(', ')}</code>
        </p>
      )}
      {exposedUsers.size > 0 && <p className={className}>{messages.exposedPasswords([...exposedUsers])}</p>}
    </>
  );
}
