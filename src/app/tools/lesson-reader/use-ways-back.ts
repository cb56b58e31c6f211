import { loaded } from '../../../protocols/loading.ts';
import { useOpen } from '../../document/open/open.ts';
import type { FoundLesson } from '../../document/open/open-lesson.ts';
import { topicAddress } from '../../document/open/trail.ts';

/** The page that the learner came from, such as a course, and the topic or big idea of one of our lessons. */
export function useWaysBack({
  name,
  lesson,
}: FoundLesson): readonly { readonly title: string; readonly address: string }[] {
  const { title = '', address } = useOpen((state) => state.origin) ?? {};
  const [kind = '', id = ''] = name.split('/');
  const topic = kind === 'idea' ? { id, title: lesson.title } : loaded(kind);
  return [
    ...(address === undefined ? [] : [{ title, address }]),
    ...(topic === undefined ? [] : [{ title: topic.title, address: topicAddress(topic.id) }]),
  ];
}
