import { useMediaQuery } from './use-media-query.ts';

/** Whether the user has asked their system for less motion. */
export function usePrefersReducedMotion(): boolean {
  return useMediaQuery('(prefers-reduced-motion: reduce)');
}
