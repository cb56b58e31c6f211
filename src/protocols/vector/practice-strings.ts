/** The texts of the short practice questions. */

export const vectorNote = 'Every event counts. A vector lists the processes in the order A, B, C.';
