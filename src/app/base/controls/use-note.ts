import { useCallback, useState } from 'react';

/** A note about `subject`, such as “Link copied” about a link. It is undefined while the subject is another. */
export function useNote<Note = string>(subject: unknown): readonly [Note | undefined, (note: Note) => void] {
  const [last, setLast] = useState<{ readonly subject: unknown; readonly note: Note }>();
  const setNote = useCallback((note: Note) => setLast({ subject, note }), [subject]);
  return [last?.subject === subject ? last?.note : undefined, setNote];
}
