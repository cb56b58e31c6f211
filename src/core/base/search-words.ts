/** A test for texts that contain every word of `query`, in any case. Quotes keep several words together. */
export function searchWords(query: string): (text: string) => boolean {
  const words = (query.toLowerCase().match(/"[^"]+"(?!\S)|\S+/g) ?? []).map((word) =>
    word.replace(/^"([^"]+)"$/, '$1'),
  );
  return (text) => {
    const lower = text.toLowerCase();
    return words.every((word) => lower.includes(word));
  };
}
