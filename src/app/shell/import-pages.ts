let pages: Promise<typeof import('./pages.tsx')> | undefined;

/** Imported once, because only the first import waits for the styles. This is part of the entry. */
export const importPages = () => (pages ??= import('./pages.tsx'));
