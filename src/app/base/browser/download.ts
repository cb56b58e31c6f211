/** Downloads `content` as a file. */
export function save(name: string, content: Blob | string, type: string): void {
  const url = URL.createObjectURL(content instanceof Blob ? content : new Blob([content], { type }));
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
  // The download has started by then.
  setTimeout(() => URL.revokeObjectURL(url), 10_000);
}

/** A title as a file's name without its extension, in any script: `old-leader-comes-back`. */
export function fileName(title: string, otherwise = 'run'): string {
  const words = title.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? [otherwise];
  return [...words.join('-')].slice(0, 60).join('');
}
