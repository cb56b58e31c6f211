/** A hook for an input whose text is rewritten as it is typed, as `1 1 ` becomes `1 1`. */
import { type ChangeEvent, useState } from 'react';

/** The input shows what was typed until it loses the focus, or something else changes `text`. */
export function useTyped(text: string, onType: (typed: string) => void) {
  const [draft, setDraft] = useState<{ readonly typed: string; readonly result?: string }>();
  if (draft !== undefined && draft.result !== text)
    setDraft(draft.result === undefined ? { ...draft, result: text } : undefined);
  return {
    value: draft?.typed ?? text,
    onChange: ({ target }: ChangeEvent<HTMLInputElement | HTMLTextAreaElement>) => {
      setDraft({ typed: target.value });
      onType(target.value);
    },
    onBlur: () => setDraft(undefined),
  };
}

/** Names and values are not prose. */
export const VERBATIM = { spellCheck: false, autoCapitalize: 'off', autoCorrect: 'off', autoComplete: 'off' } as const;
