/** Searches and checks that run in the background. */

export const workerDidNotStart = 'the background worker could not start';
