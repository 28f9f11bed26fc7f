/** Says that a run which is saved or shared from a lesson is only a part of that lesson. */
import { useMessages } from '../core/appContext.tsx';
import { useActivity } from '../core/hooks.ts';

export function PartialLessonNote({ className }: { readonly className: string | undefined }) {
  const messages = useMessages().share;
  const isInLesson = useActivity((activity) => activity.type === 'lesson' && activity.where !== 'challenge');
  return isInLesson && <p className={className}>{messages.partialLesson}</p>;
}
