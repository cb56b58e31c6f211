import { loaded } from '../../../protocols/loading.ts';
import { topicAddress, useTrail } from '../../routing/trail.ts';

/** The page that the learner came from, such as a course, and the topic of one of our lessons. */
export function useWaysBack(lesson: string): readonly { readonly title: string; readonly address: string }[] {
  const { title = '', address } = useTrail((state) => state.origin) ?? {};
  const topic = loaded(lesson.split('/')[0] ?? '');
  return [
    ...(address === undefined ? [] : [{ title, address }]),
    ...(topic === undefined ? [] : [{ title: topic.title, address: topicAddress(topic.id) }]),
  ];
}
