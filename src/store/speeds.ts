/** Virtual time per unit of real time. */
export const SPEEDS = { min: 0.01, max: 10, usual: 0.2 } as const;
