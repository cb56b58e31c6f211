/** The texts of the short practice questions. */

export const lamportNote = 'Every event counts.';
