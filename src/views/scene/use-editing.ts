import { useEffect, useState } from 'react';

type Editing = typeof import('../../draw/scene/overlays/editing.ts');

/** Loads the symbols for editing with the first edit. If they cannot be loaded, the scene goes on without them. */
export function useEditing(isEditing: boolean): Editing | undefined {
  const [editing, setEditing] = useState<Editing>();
  useEffect(() => {
    if (isEditing) import('../../draw/scene/overlays/editing.ts').then(setEditing, () => {});
  }, [isEditing]);
  return isEditing ? editing : undefined;
}
